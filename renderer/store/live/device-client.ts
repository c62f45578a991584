/** Finds, connects and records printers, and reads their cameras. Unlike commands, these requests are never stored. */
import type { CameraReply, CameraSize } from '#shared/contract/camera.ts';
import { formatLibraryError } from '#shared/contract/library.ts';
import type { FoundRelay, PlugAction } from '#shared/contract/plugs.ts';
import type { ConnectionInput, ConnectionTest } from '#shared/contract/printer-control.ts';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import { formatPrinterProblem } from '#shared/contract/printer-messages.ts';
import type { RecordingAction, RecordingStatus } from '#shared/contract/recordings.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import type { Transport } from '../../net/transport.ts';
import { type Answer, requestFailed } from '../access/access-client.ts';
import { getOperator } from '../access/auth-store.ts';
import { useLanguage } from '../preferences/language-store.ts';

/** No method rejects. */
export type DeviceClient = Readonly<{
  discover: () => Promise<readonly DiscoveredPrinter[]>;
  /** Returns null if the workstation did not answer. */
  test: (connection: ConnectionInput, printer?: string) => Promise<ConnectionTest | null>;
  connect: (printer: string, connection: ConnectionInput) => Promise<Answer>;
  /** `relays` is what a test has found, and `code` that of a plug's problem. */
  plug: (
    printer: string,
    action: PlugAction,
  ) => Promise<Answer<{ relays: readonly FoundRelay[] }> & { code?: string }>;
  record: (
    printer: string,
    action: RecordingAction['action'],
  ) => Promise<Answer<{ recording: RecordingStatus | null }>>;
  /** Copies an outside print's file from its printer into the library. */
  savePrintFile: (print: string) => Promise<Answer<{ fileId: string }>>;
  /** @param known the id of the frame that is already shown */
  frame: (
    printer: string,
    size: CameraSize,
    known: string | undefined,
    signal: AbortSignal,
  ) => Promise<CameraReply | null>;
}>;

/** A wall of cameras must leave room on the connection for commands. */
const MAX_FRAME_REQUESTS = 4;

export function createDeviceClient(transport: Pick<Transport, 'request'>): DeviceClient {
  const queues = Array.from({ length: MAX_FRAME_REQUESTS }, (): Promise<unknown> => Promise.resolve());
  return {
    discover: () =>
      transport.request('discover', {}).then(
        ({ printers }) => printers,
        () => [],
      ),
    test: (connection, printer) =>
      transport.request('testConnection', { printer, connection }).catch(() => null),
    connect: (printer, connection) =>
      transport
        .request('setConnection', { printer, connection, operator: getOperator() || undefined })
        .then(
          (result) =>
            result.ok
              ? result
              : { ok: false, message: formatRefusal(useLanguage.getState().translator, result.refusal) },
          requestFailed,
        ),
    plug: (printer, action) =>
      transport
        .request('plug', { printer, ...action, operator: getOperator() || undefined })
        .then((result) => {
          if (result.ok) return { ok: true, relays: 'relays' in result ? result.relays : [] };
          const { translator } = useLanguage.getState();
          if ('refusal' in result) return { ok: false, message: formatRefusal(translator, result.refusal) };
          return {
            ok: false,
            message: formatPrinterProblem(translator, result.problem),
            code: result.problem.code,
          };
        }, requestFailed),
    record: (printer, action) =>
      transport.request('record', { printer, action }).then(
        (result) =>
          result.ok
            ? result
            : {
                ok: false,
                message: formatPrinterProblem(useLanguage.getState().translator, result.problem),
              },
        requestFailed,
      ),
    savePrintFile: (print) =>
      transport.request('savePrintFile', { print, operator: getOperator() || undefined }).then((result) => {
        if (result.ok) return result;
        const { translator } = useLanguage.getState();
        const message =
          'problem' in result
            ? formatPrinterProblem(translator, result.problem)
            : formatLibraryError(translator, result.error);
        return { ok: false, message };
      }, requestFailed),
    frame(printer, size, known, signal) {
      const reply = Promise.resolve(queues.shift())
        .then(async () => (signal.aborted ? null : transport.request('camera', { printer, size, known })))
        .catch(() => null);
      queues.push(reply);
      return reply;
    },
  };
}
