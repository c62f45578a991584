/**
 * Detects firewalls that let a workstation connect out but block inbound connections. A member that receives
 * a connection dials back and reports the result.
 */
import { connect } from 'node:net';
import type { Address } from '../transport/types.ts';

const TIMEOUT_MS = 2_000;

/**
 * Whether any of the addresses accepts a connection. False for an empty list; never rejects.
 * @param ownPort this node's port, to detect connecting to itself: Docker gives every machine the same bridge
 * address
 */
export async function isReachable(
  addresses: readonly Address[],
  ownPort: number,
  timeoutMs = TIMEOUT_MS,
): Promise<boolean> {
  const attempts = addresses.map((address) => tryConnect(address, ownPort, timeoutMs));
  return Promise.any(attempts).catch(() => false);
}

function tryConnect({ host, port }: Address, ownPort: number, timeoutMs: number): Promise<true> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port, timeout: timeoutMs });
    const end = (settle: () => void) => {
      socket.destroy();
      settle();
    };
    socket.once('connect', () => {
      const isSelf = port === ownPort && socket.localAddress === socket.remoteAddress;
      end(() => (isSelf ? reject(new Error('connected to itself')) : resolve(true)));
    });
    socket.once('timeout', () => end(() => reject(new Error('timed out'))));
    socket.once('error', (cause) => end(() => reject(cause)));
  });
}
