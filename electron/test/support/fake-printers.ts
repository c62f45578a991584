/** Printers whose statuses a test sets by hand. Use `vi.spyOn` to observe or change the other methods. */
import { OFFLINE_REPORT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Printers, StatusListener } from '../../api/printers-interface.ts';

export type FakePrinters = Printers &
  Readonly<{
    /** Changes some fields of a status, or removes it. */
    set: (id: string, fields: Partial<PrinterStatus> | null) => void;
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
    temperatures: () => [],
    discover: () => Promise.resolve([]),
    camera: () => Promise.resolve({ frame: null, problem: null }),
    record: () => Promise.resolve({ ok: true, recording: null }),
    objects: () => Promise.resolve({ ok: false, problem: { code: 'notConnected', detail: '' } }),
    readRecording: () => Promise.resolve(null),
    printPhoto: () => Promise.resolve(null),
    printThumbnail: () => Promise.resolve(null),
    savePrintFile: () => Promise.resolve({ ok: false, problem: { code: 'notConnected', detail: '' } }),
    setConnection: (id) =>
      Promise.resolve({ ok: false, refusal: { code: 'notFound', params: { kind: 'printer', id } } }),
    test: () => Promise.resolve({ ok: false, problem: { code: 'unreachable', detail: '' } }),
    managePlug: () => Promise.resolve({ ok: false, problem: { code: 'plugUnreachable', detail: '' } }),
    control: (id) =>
      Promise.resolve(
        statuses.has(id) ? { ok: true } : { ok: false, problem: { code: 'notConnected', detail: '' } },
      ),
  };
}
