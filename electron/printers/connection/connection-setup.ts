/** Tests and saves what a person enters to connect a printer. */
import type { ConnectionInput, ConnectionTest } from '#shared/contract/printer-control.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { refuse } from '#shared/domain/handler.ts';
import type { ConnectionSettings } from '#shared/domain/printers/connection-handlers.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { hostOf, parseCameraAddress, withHost } from '#shared/drivers/address.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { applyManifest, type DialerPorts, dialInput, dialMoved, mustProve, tryConnection } from './dialer.ts';
import { withTimeLimit } from '../drivers/time-limit.ts';

const MAX_TESTS = 16;
/** How long a printer has to prove itself at a new address. Clients give up on a request after 10 s. */
const PROOF_MS = 7_000;

export type SetupPorts = DialerPorts &
  Readonly<{
    submit: (command: CommandInput, author?: Author) => Promise<CommandResult>;
    saveConnection: (
      settings: ConnectionSettings & { secret?: string; cameraLogin?: string; cameraPath?: string },
      author?: Author,
    ) => Promise<CommandResult>;
  }>;

export class ConnectionSetup {
  readonly #ports: SetupPorts;
  readonly #stopping: AbortSignal;
  /** The number of connection tests in progress. */
  #tests = 0;

  constructor(ports: SetupPorts, stopping: AbortSignal) {
    this.#ports = ports;
    this.#stopping = stopping;
  }

  async setConnection(id: string, input: ConnectionInput | null, author?: Author): Promise<CommandResult> {
    if (input === null) return this.#ports.submit({ type: 'printer.disconnect', id }, author);
    const { url, samePrinter, cameraUser, cameraPassword, ...rest } = applyManifest(this.#ports, input);
    const typed = input.cameraUrl ? parseCameraAddress(input.cameraUrl) : undefined;
    const cameraUrl = typed?.url ?? input.cameraUrl;
    const hasFields = typeof (cameraUser ?? cameraPassword) === 'string';
    const cameraLogin = hasFields ? `${cameraUser ?? ''}:${cameraPassword ?? ''}` : typed?.login;
    const settings = {
      ...rest,
      cameraLogin: cameraLogin === ':' ? '' : cameraLogin,
      cameraPath: typed?.path,
    };
    // Addresses are checked here, not in `apply`: refused commands are logged too, and may contain a password.
    if (url === null || typed === null)
      return refuse({ code: 'badAddress', params: { field: url === null ? 'url' : 'cameraUrl' } });
    const stored = this.#ports.shop().printers.get(id)?.connection;
    if (stored && mustProve(stored, { ...settings, url, samePrinter })) {
      if (await this.proves(id, url, settings.secret)) {
        const camera = cameraUrl === undefined ? stored.cameraUrl : cameraUrl;
        const hasMovedToo = camera !== null && hostOf(camera) === hostOf(stored.url);
        const moved = { url, cameraUrl: hasMovedToo ? withHost(camera, hostOf(url)) : camera };
        return this.#ports.saveConnection({ ...settings, ...moved, id, provenAt: stored.revision }, author);
      }
      if (samePrinter) return refuse({ code: 'notSamePrinter', params: { printer: id } });
    }
    return this.#ports.saveConnection({ ...settings, id, url, cameraUrl }, author);
  }

  /** Whether the printer that answers at `url` has the pinned identity of printer `id`. */
  async proves(id: string, url: string, secret?: string): Promise<boolean> {
    const signal = withTimeLimit(this.#stopping, PROOF_MS);
    return (await tryConnection(dialMoved(this.#ports, id, url, secret), signal)).ok;
  }

  async test(input: ConnectionInput, id?: string): Promise<ConnectionTest> {
    if (this.#tests >= MAX_TESTS) throw new Unavailable('Too many connection tests are in progress.');
    this.#tests += 1;
    return tryConnection(dialInput(this.#ports, input, id), this.#stopping).finally(() => (this.#tests -= 1));
  }
}
