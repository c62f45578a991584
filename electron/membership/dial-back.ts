/**
 * Whether somebody can be reached: firewalls let a workstation connect to the others and nobody to it. A member
 * that was connected from there tries the way back, and tells.
 */
import { connect } from 'node:net';
import type { Address } from '../links/types.ts';

const TIMEOUT_MS = 2_000;

/**
 * Whether any of these takes a connection; never rejects. An empty list is nowhere to be reached.
 * @param ownPort where this workstation listens: every computer with Docker has the same address once more, and reaches itself there
 */
export async function reaches(
  addresses: readonly Address[],
  ownPort: number,
  timeoutMs = TIMEOUT_MS,
): Promise<boolean> {
  const tries = addresses.map((address) => connects(address, ownPort, timeoutMs));
  return Promise.any(tries).catch(() => false);
}

function connects({ host, port }: Address, ownPort: number, timeoutMs: number): Promise<true> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port, timeout: timeoutMs });
    const end = (act: () => void) => {
      socket.destroy();
      act();
    };
    socket.once('connect', () => {
      const isSelf = port === ownPort && socket.localAddress === socket.remoteAddress;
      end(() => (isSelf ? reject(new Error('this workstation itself')) : resolve(true)));
    });
    socket.once('timeout', () => end(() => reject(new Error('timed out'))));
    socket.once('error', (cause) => end(() => reject(cause)));
  });
}
