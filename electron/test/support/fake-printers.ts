/** Printers whose statuses a test sets by hand. Use `vi.spyOn` to observe or change the handlers. */
import { OFFLINE_REPORT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Printers, RequestHandlers, StatusListener } from '../../api/workstation-interface.ts';

export type FakePrinters = Printers &
  Readonly<{
    /** Changes some fields of a status, or removes it. */
    set: (id: string, fields: Partial<PrinterStatus> | null) => void;
    handlers: Partial<RequestHandlers> & Pick<RequestHandlers, 'setConnection' | 'control' | 'cameraView'>;
  }>;

const IDLE: Omit<PrinterStatus, 'printer' | 'updatedAt'> = {
  ...OFFLINE_REPORT,
  state: 'idle',
  owner: null,
  stale: false,
  uploadProgress: null,
  camera: false,
  cameraObstacle: null,
  simulated: false,
  webUrl: null,
  controls: ['pause', 'resume', 'cancel'],
};

const NOT_CONNECTED = { ok: false, problem: { code: 'notConnected', detail: '' } } as const;

export function createFakePrinters(): FakePrinters {
  const statuses = new Map<string, PrinterStatus>();
  const listeners = new Set<StatusListener>();
  return {
    set(id, fields) {
      if (fields === null) statuses.delete(id);
      else statuses.set(id, { ...IDLE, ...statuses.get(id), printer: id, updatedAt: Date.now(), ...fields });
      for (const listener of [...listeners]) listener([id]);
    },
    statuses: () => statuses,
    watch(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    handlers: {
      savedLogins: () => ({ camera: false, plug: false }),
      temperatures: () => ({ samples: [] }),
      discover: () => ({ printers: [] }),
      cameraView: () => ({ frame: null, problem: null }),
      record: () => ({ ok: true, recording: null }),
      objects: () => NOT_CONNECTED,
      readRecording: () => null,
      printPhoto: () => null,
      printThumbnail: () => null,
      savePrintFile: () => NOT_CONNECTED,
      setConnection: ({ printer: id }) => ({
        ok: false,
        refusal: { code: 'notFound', params: { kind: 'printer', id } },
      }),
      testConnection: () => ({ ok: false, problem: { code: 'unreachable', detail: '' } }),
      plug: () => ({ ok: false, problem: { code: 'plugUnreachable', detail: '' } }),
      control: ({ printer }) => (statuses.has(printer) ? { ok: true } : NOT_CONNECTED),
    },
  };
}
