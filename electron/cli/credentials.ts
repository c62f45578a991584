/** Authenticates requests, without giving the owner's token to whoever happens to listen on the port. */
import { randomBytes } from 'node:crypto';
import { Agent } from 'node:http';
import { connect, type Socket } from 'node:net';
import { z } from 'zod';
import { formatAddress } from '#shared/contract/address.ts';
import { ownerProof, PROOF_PATH } from '../platform/local-workstations.ts';
import type { Address } from '../cluster/transport/types.ts';
import { readJson } from '../platform/json.ts';
import { CliError } from './errors.ts';
import { createTransport, NotSentError, ResponseLostError, type Transport } from './transport.ts';

export type Credentials =
  /** Chosen by the user, and sent as it is. */
  | Readonly<{ token: string }>
  /** Found on disk. Called for each request, because a workstation may restart between retries. */
  | Readonly<{ ownerTokens: () => readonly string[] }>;

const Proof = z.object({ proof: z.string() });

/** Like `createTransport`. Also rejects with CliError if a credential is needed, but missing or wrong. */
export function createAuthenticatedTransport(address: Address, credentials: Credentials): Transport {
  const send = createTransport(address);
  const target = formatAddress(address);

  /** Returns the candidate that the server on the agent's connection proves to know. */
  async function findProven(candidates: readonly string[], agent: PinnedAgent, signal: AbortSignal) {
    const challenge = randomBytes(32).toString('base64url');
    const path = `${PROOF_PATH}?challenge=${challenge}`;
    const { text } = await send({ method: 'GET', path, agent }, signal).catch((cause: unknown) => {
      if (!(cause instanceof ResponseLostError)) throw cause;
      throw new NotSentError(`No workstation responds at ${target}`, { cause });
    });
    const proof = Proof.safeParse(readJson(text)).data?.proof;
    const { server } = agent;
    return candidates.find((token) => server !== null && ownerProof(token, challenge, server) === proof);
  }

  if ('token' in credentials) {
    return async (call, signal) => {
      const response = await send({ ...call, token: credentials.token }, signal);
      if (response.status !== 401) return { ...response, isAuthenticated: true };
      throw unauthorized(
        `The workstation at ${target} rejected PRINTRAFT_TOKEN. It is wrong or has been revoked.`,
      );
    };
  }

  return async (call, signal) => {
    const agent = new PinnedAgent(address);
    try {
      const candidates = credentials.ownerTokens();
      const mustVerify = candidates.length > 0 || call.confidential === true;
      const token = mustVerify ? await findProven(candidates, agent, signal) : undefined;
      if (token !== undefined)
        return { ...(await send({ ...call, token, agent }, signal)), isAuthenticated: true };
      // No token is needed with --no-auth, or for /api/v1 in a shop that has opened it.
      const response = call.confidential === true ? null : await send(call, signal);
      if (response !== null && response.status !== 401) return response;
      throw unauthorized(
        `Cannot find a token for the workstation at ${target}. Run this command as the user who runs it, pass its folder with --data, or set PRINTRAFT_TOKEN to an API token.`,
      );
    } finally {
      agent.destroy();
    }
  };
}

function unauthorized(detail: string): CliError {
  return new CliError('refused', detail, {
    problem: { type: 'about:blank', title: 'Unauthorized', status: 401, code: 'unauthorized', detail },
  });
}

/** Connects only once, so that the token goes to the same process that gave the proof. */
class PinnedAgent extends Agent {
  /** The server's end of the connection, with the host name resolved. */
  server: Address | null = null;
  readonly #address: Address;
  #hasConnected = false;

  constructor(address: Address) {
    super({ keepAlive: true, maxSockets: 1 });
    this.#address = address;
  }

  override createConnection(
    _options: unknown,
    fail?: (error: Error, socket: never) => void,
  ): Socket | undefined {
    if (this.#hasConnected) {
      fail?.(new Error('the verified connection was closed'), undefined as never);
      return undefined;
    }
    this.#hasConnected = true;
    const socket = connect(this.#address);
    return socket.once('connect', () => {
      this.server = { host: socket.remoteAddress ?? '', port: socket.remotePort ?? 0 };
    });
  }
}
