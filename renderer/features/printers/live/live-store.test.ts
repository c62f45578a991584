import { expect, it } from 'vitest';
import { OFFLINE_REPORT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Printer } from '#shared/domain/model.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import type { Attempt } from '#shared/domain/prints/schema.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { fileRecord } from '#shared/domain/testing/files.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { controlTargetOf, type LivePrinter, liveStateOf } from '../../../store/live/live-state.ts';
import { applyStatuses, markStatusesStale, useLive } from '../../../store/live/live-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { aJob, aPrint, aPrinter, table } from '../../../test/support/records.ts';
import { bestStart } from '../../jobs/queue-selectors.ts';
import { useQueueShop } from '../../jobs/queue-store.ts';
import { planBulkActions, sortPrinters } from '../list/list-selectors.ts';
import { temperatureSeries } from '../page/temperature-series.ts';
import { reportedProgressOf } from '../progress-selectors.ts';

const connection: Connection = {
  kind: 'moonraker',
  traits: { formats: ['gcode'], uniqueIdentity: false },
  url: 'http://voron',
  cameraUrl: null,
  cameraSecretName: null,
  machine: { nozzles: [], trays: [], toolMapping: 'fixed' },
  knownFaults: [],
  faultRuns: [],
  secretName: null,
  identity: null,
  fingerprint: null,
  marks: { name: null, board: null, macs: [], instance: null },
  lookalikes: [],
  identityInDoubt: false,
  recognisedAt: 0,
  identified: true,
  revision: 1,
  owner: 'a',
  generation: 1,
  lastPrint: null,
  confirmation: null,
  failures: 0,
  owedFiles: [],
  shown: null,
  history: { since: 0, keys: null, importSince: null, importedKey: null },
  external: null,
  failure: null,
};
const job = aJob({ id: 'J-1', printer: null });

const aStatus = (fields: Partial<PrinterStatus>): PrinterStatus => ({
  ...OFFLINE_REPORT,
  printer: 'A',
  owner: 'a',
  updatedAt: 1,
  stale: false,
  uploadProgress: null,
  camera: false,
  simulated: false,
  cameraObstacle: null,
  webUrl: null,
  controls: ['pause', 'resume', 'cancel'],
  ...fields,
});

const shopOf = (...printers: Partial<Printer>[]) =>
  Object.assign(new ShopTables(), {
    printers: table(...printers.map((fields) => aPrinter({ connection, ...fields }))),
    jobs: table(job),
  });

function attempting(state: Attempt['state'], status: Partial<PrinterStatus>): LivePrinter {
  const attempt = {
    state,
    fileName: 'ours',
    runId: null,
    began: state === 'printing',
    cancelRequested: false,
    sentAt: null,
    cancelsJob: false,
    accepted: [],
    reason: null,
  };
  return {
    printer: aPrinter({ connection, print: 'P-1' }),
    print: aPrint({ attempt }),
    status: aStatus(status),
  };
}

it.each([
  ['uploading', 'idle', 'uploading', ['cancel']],
  ['starting', 'busy', 'starting', ['cancel']],
  ['starting', 'printing', 'printing', ['pause', 'cancel']],
  ['printing', 'paused', 'paused', ['resume', 'cancel']],
  ['printing', 'idle', 'ended', []],
  ['printing', 'offline', 'connecting', []],
  ['unknown', 'idle', 'unknown', []],
] as const)('an attempt that is %s on a printer that is %s shows as %s', (step, state, shown, actions) => {
  const live = attempting(step, { state });
  expect([liveStateOf(live), controlTargetOf(live).actions]).toEqual([shown, actions]);
});

it('offers only the controls that the printer has and this build knows', () => {
  const live = attempting('printing', { state: 'printing', controls: ['cancel', 'levitate'] });
  expect(controlTargetOf(live).actions).toEqual(['cancel']);
});

it('does not show the previous print’s progress for a new one', () => {
  const previous = { state: 'idle', file: 'previous', progress: 1, layer: 80, uploadProgress: 0.29 } as const;
  expect(reportedProgressOf(attempting('uploading', previous))).toMatchObject({
    uploading: true,
    percent: 29,
    layer: null,
  });
  expect(reportedProgressOf(attempting('starting', previous))?.percent).toBeNull();
});

it('keeps the last values as stale until that printer reports again', () => {
  applyStatuses({ statuses: [aStatus({}), aStatus({ printer: 'B', progress: 0.5 })], removed: [] });
  markStatusesStale();
  applyStatuses({ statuses: [aStatus({})], removed: [] });
  expect([...useLive.getState().statuses.values()]).toMatchObject([
    { stale: false },
    { stale: true, progress: 0.5 },
  ]);
});

it('suggests an available printer, and does not recompute the queue for other reports', () => {
  const file = fileRecord('a.gcode');
  const tables = {
    jobs: table(aJob({ id: job.id, printer: null, fileId: file.id, plateIndex: 1 })),
    files: table(file),
  };
  useReplica.setState({ tables: Object.assign(shopOf({ id: 'A' }, { id: 'B' }), tables) });
  const report = (status: Partial<PrinterStatus>) => {
    applyStatuses({ statuses: [aStatus(status)], removed: [] });
    return useQueueShop.getState().tables;
  };
  report({ printer: 'B', state: 'idle' });
  for (const state of ['offline', 'busy', 'error'] as const)
    expect(bestStart(ENGLISH, report({ state }), job.id)?.printer).toBe('B');
  const shop = report({ state: 'idle' });
  expect(bestStart(ENGLISH, shop, job.id)?.printer).toBe('A');
  expect(report({ state: 'idle', updatedAt: 2 })).toBe(shop);
});

const farm = {
  tables: shopOf({ id: 'A', state: 'plate' }, { id: 'B', state: 'plate' }, { id: 'C' }),
  statuses: new Map([
    ['B', aStatus({ state: 'printing', remainingSeconds: 900 })],
    ['C', aStatus({ state: 'paused', remainingSeconds: 60 })],
  ]),
};

it.each([
  ['name', true, 'CBA'],
  ['state', false, 'CBA'],
  ['left', false, 'CBA'],
  ['left', true, 'BCA'],
] as const)('sorts by %s (descending: %s)', (column, descending, expected) => {
  expect(sortPrinters(farm, ['C', 'B', 'A'], { column, descending }, 0).join('')).toBe(expected);
});

it('applies each bulk action only where it makes sense', () => {
  const plans = planBulkActions(farm, ['A', 'B', 'C']).map(
    ({ action, targets }) => `${action} ${targets.map(({ printer }) => printer).join('')}`,
  );
  expect(plans).toEqual(['pause B', 'resume C', 'cancel BC', 'clear A', 'maintain ABC', 'dispatchOn ABC']);
});

it('leaves gaps in the chart while the printer was offline or the heater was off', () => {
  const sample = (at: number, actual: number, target: number) => ({
    at,
    temperatures: [{ heater: 'bed' as const, actual, target }],
  });
  const series = temperatureSeries(ENGLISH, [
    sample(0, 23, 0),
    sample(5_000, 30, 60),
    sample(90_000, 60, 60),
  ]);
  expect(series.map(({ points }) => points.map(({ y }) => y))).toEqual([
    [23, 30, null, 60],
    [null, 60, null, 60],
  ]);
});
