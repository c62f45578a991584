/** Tests, saves and removes what a person enters for a printer's plug. */
import { hasOwnAddress, type PlugAction, type PlugInput, type PlugResult } from '#shared/contract/plugs.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { PlugSettings } from '#shared/domain/power/handlers.ts';
import type { Plug } from '#shared/domain/power/schema.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { HTTP_ADDRESS, normaliseAddress } from '#shared/drivers/address.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import type { DialerPorts } from '../connection/dialer.ts';
import { DriverError } from '../drivers/driver.ts';
import { toFailure } from '../connection/supervisor.ts';
import type { PlugState } from './plugs/plug.ts';
import { openPlug, type PlugTarget } from './plugs/plugs.ts';

const MAX_READS = 16;

export type PlugSetupPorts = DialerPorts &
  Readonly<{
    /** An empty `login` removes the stored one. */
    savePlug: (
      id: string,
      plug: PlugSettings | null,
      login: string | undefined,
      author?: Author,
    ) => Promise<CommandResult>;
  }>;

/** A stored login is sent only to its stored address, and the pinned identity holds there until `retrust`. */
function targetOf(input: PlugInput, old: Plug | undefined): PlugTarget {
  const { kind, user = '', password, retrust } = input;
  const url = hasOwnAddress(kind) ? normaliseAddress(HTTP_ADDRESS, input.url ?? '') : null;
  const stored = old?.kind === kind && old.url === url && !retrust ? old : null;
  const typed = password === undefined || url === null ? undefined : password && `${user}:${password}`;
  return {
    kind,
    url,
    identity: stored?.identity ?? null,
    secretName: stored?.secretName ?? null,
    login: typed ?? (stored ? undefined : ''),
  };
}

export class PlugSetup {
  readonly #ports: PlugSetupPorts;
  readonly #stopping: AbortSignal;
  #reads = 0;

  constructor(ports: PlugSetupPorts, stopping: AbortSignal) {
    this.#ports = ports;
    this.#stopping = stopping;
  }

  /** See `Printers.managePlug`. */
  async run(id: string, request: PlugAction, author?: Author): Promise<PlugResult> {
    if (request.action === 'remove') return this.#ports.savePlug(id, null, '', author);
    try {
      const connection = this.#ports.shop().printers.get(id)?.connection;
      if (!connection) throw new DriverError('notConnected');
      const target = targetOf(request.plug, connection.plug);
      if (request.action === 'save') return await this.#save(id, connection, target, request.plug, author);
      const { relays } = await this.#read(connection, target);
      return { ok: true, relays: relays.map(({ channel, on, watts }) => ({ channel, on, watts })) };
    } catch (cause) {
      return toFailure(cause);
    }
  }

  async #save(id: string, connection: Connection, target: PlugTarget, input: PlugInput, author?: Author) {
    const { kind, url, login } = target;
    const old = target.identity === null ? undefined : connection.plug;
    let { identity } = target;
    let channel = input.channel ?? old?.channel;
    // The plug is read only if necessary, so that automatic switch-off can be disabled while it is unreachable.
    if (identity === null || channel === undefined || channel !== old?.channel || login !== undefined) {
      const state = await this.#read(connection, target);
      const [only, second] = state.relays;
      channel ??= second ? undefined : only?.channel;
      if (channel === undefined || !state.relays.some((relay) => relay.channel === channel))
        throw new DriverError('noRelay', state.relays.map((relay) => relay.channel).join(', '));
      identity = state.identity;
    }
    const kept = connection.plug?.identity === identity ? connection.plug.autoOff : null;
    const autoOff = input.autoOff === undefined ? kept : input.autoOff;
    return this.#ports.savePlug(id, { kind, url, channel, identity, autoOff }, login, author);
  }

  async #read(connection: Connection, target: PlugTarget): Promise<PlugState> {
    if (this.#reads >= MAX_READS) throw new Unavailable('Too many plug tests are in progress.');
    const closing = new AbortController();
    this.#reads += 1;
    try {
      const signal = AbortSignal.any([this.#stopping, closing.signal]);
      return await (await openPlug(this.#ports, connection, target, signal)).read();
    } finally {
      this.#reads -= 1;
      closing.abort();
    }
  }
}
