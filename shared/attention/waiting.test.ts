import { describe, expect, it } from 'vitest';
import { NO_CONNECTION_STATUS, OFFLINE_REPORT, type PrinterStatus } from '../contract/printer-status.ts';
import type { PlanInput } from '../dispatch/model.ts';
import type { Plate } from '../domain/files/schema.ts';
import { drain } from '../domain/steps.ts';
import { clearPlate, connect, fileJob, nozzle, reportsOf, tray } from '../domain/testing/connected.ts';
import { automaticShop, dispatch, endAs } from '../domain/testing/dispatch.ts';
import { file, fileId, plate } from '../domain/testing/files.ts';
import { job, printer, type ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { attentionItems } from './items.ts';
import { formatItem } from './messages.ts';
import { attentionPlan } from './testing/plan.ts';
import { findStops } from './trouble.ts';

type Report = Partial<PrinterStatus>;

const IDLE: PrinterStatus = {
  ...OFFLINE_REPORT,
  ...NO_CONNECTION_STATUS,
  printer: '',
  owner: null,
  updatedAt: 0,
  stale: false,
  state: 'idle',
};
const WARM: Report = { temperatures: [{ heater: 'bed', actual: 25, target: 60 }] };
const busy = (kind: 'question' | 'calibrating' | 'other', text = ''): Report => ({
  state: 'busy',
  busyWith: { kind, text },
});

/** The items above `notice`, as `id action: title: detail`. P1 reports `report`, and the others are idle. */
function today(shop: ShopFixture, report: Report = {}, halt?: PlanInput['halt']): string[] {
  const statuses = new Map([...shop.printers.keys()].map((id) => [id, IDLE]));
  const input = { shop, statuses: statuses.set('P1', { ...IDLE, stalled: true, ...report }), now: shop.now };
  const plan = drain(attentionPlan({ ...input, halt }));
  return attentionItems({ ...input, health: null, plan })
    .filter(({ severity }) => severity !== 'notice')
    .map((item) => {
      const { title, detail } = formatItem(ENGLISH, item);
      return `${item.id} ${item.action}: ${title}: ${detail}`;
    });
}

const onePrinter = () => automaticShop('P1').do({ type: 'printer.retire', id: 'P2' });

it('does not offer to release a job that is being cancelled', () => {
  const shop = automaticShop('P1', 'P2').do(fileJob('J', { copies: 3 }));
  shop.do(dispatch(shop, 'J')).do(reportsOf(shop, 'P1').advance('starting'), { type: 'job.cancel', id: 'J' });
  expect([shop.job('J').status, today(shop)]).toEqual(['Running', []]);
});

it('asks what a macro clears before it offers a start, which would go without the macro', () => {
  const shop = onePrinter().do(fileJob('J'), {
    type: 'printer.edit',
    id: 'P1',
    autoDispatch: false,
    selfClearing: true,
    ejectSnippet: 'EJECT',
  });
  expect(today(shop).map((line) => line.split(' ')[0])).toEqual(['reach/P1', 'start/P1']);
});

const PASSING: [Report, RegExp][] = [
  [busy('question', 'Load filament?'), /openPrinter: .*Load filament/],
  [busy('calibrating'), /openPrinter: In use: Calibrating/],
  [busy('other', 'DRYING'), /openPrinter: .*DRYING/],
  [{ state: 'offline', problem: { code: 'unreachable', detail: '' } }, /reconnect: Offline: /],
  [{ stale: true }, /reconnect: Offline: The printer is offline/],
  [{ problem: { code: 'notReady', detail: 'Level the bed' } }, /openPrinter: .*Level the bed/],
  [{ nozzles: [nozzle(400)] }, /openPrinter: .*have just changed/],
];

const PLA = { tool: 0, material: 'PLA', colourHex: '#000000', weightMg: 20_000, lengthMm: null };
const queued = (id: string, metadata: Partial<Plate>) => [
  file(id, { plates: [plate(metadata)] }),
  { type: 'job.create', id, fileId: fileId(id) } as const,
];

describe('a colour that the shop does not have', () => {
  const sliced = (id: string, colourHex: string, material = 'PLA') =>
    queued(id, { filaments: [{ ...PLA, colourHex, material }] });

  it.each(['#00ae42', '#ffffff', '#ff0000', '#808080'])('is one question for all jobs in %s', (hex) => {
    const shop = onePrinter().do(...sliced('A', hex), ...sliced('B', hex));
    expect(today(shop)).toEqual([
      expect.stringMatching(/^colour\S+ allowAnyColour: Will any colour do\?: .*no PLA \w+.* A and B/),
    ]);
    shop.do(...['A', 'B'].map((id) => ({ type: 'job.edit', id, anyColour: true }) as const));
    expect(today(shop)).toEqual([]);
    expect(shop.try(dispatch(shop, 'A')).ok).toBe(true);
  });

  it('is called another shade if the shop has one, and prints in that once it is chosen', () => {
    const shop = onePrinter().do(
      ...sliced('A', '#0000ff'),
      spool('B', {}, { colour: 'Army Blue', hex: '#3f5b7b' }),
    );
    expect(today(shop)).toEqual([
      expect.stringContaining('The PLA Blue of A is another shade than your Army Blue.'),
    ]);
    const materials = shop.jobs.get('A')?.materials.map((entry) => ({ ...entry, colour: 'Army Blue' }));
    shop.do({ type: 'job.edit', id: 'A', materials });
    expect(today(shop)).toEqual([expect.stringContaining('Army Blue')]);
    expect(today(shop).join()).not.toContain('shade');
  });

  it('is not asked about once the shop has it', () => {
    const shop = onePrinter().do(
      ...sliced('A', '#00ae42'),
      spool('G', {}, { colour: 'Green', hex: '#00ae42' }),
    );
    expect(today(shop)).toEqual([expect.stringMatching(/^spoolChange\/P1 .*Green/)]);
  });

  it('is a shortage if a person has chosen it, or no other colour would help', () => {
    const chosen = onePrinter().do(...sliced('A', '#00ae42'), { type: 'job.edit', id: 'A', colour: 'Blue' });
    for (const shop of [chosen, onePrinter().do(...sliced('A', '#00ae42', 'ASA'))]) {
      expect(today(shop)).toContainEqual(expect.stringMatching(/^stock reorder/));
      expect(today(shop)).not.toContainEqual(expect.stringMatching(/^colour/));
    }
  });
});

it('asks a person to start a plate whose filament is changed by hand', () => {
  const shop = onePrinter().do(
    spool('W', {}, { colour: 'White', hex: '#ffffff' }),
    { type: 'printer.edit', id: 'P1', slots: 1 },
    ...queued('A', {
      filaments: [PLA, { ...PLA, tool: 1, colourHex: '#ffffff' }],
      scan: { heightMm: null, repeats: 1, changedByHand: [0, 1] },
    }),
  );
  expect(today(shop)).toEqual([expect.stringMatching(/^waiting\/P1 start: Start by hand: .*pauses/)]);
});

describe('a printer that reports something in the way', () => {
  it.each<[Report, RegExp]>([
    ...PASSING,
    [WARM, /coolDown: Bed was heated: Bed turned on to 60 °C · The job starts/],
    [
      { ...busy('question', 'RESUME aborted'), controls: ['close-prompt'] },
      /dismissPrompt: Prompt open: .?RESUME aborted.* starts the job/,
    ],
    [{ state: 'off' }, /switchOn: Switched off: The printer is switched off/],
    [{ storage: { state: 'missing', freeBytes: null } }, /openPrinter: .*memory card/],
    [{ emptyTools: [0] }, /loadFilament: No filament: .*Load filament. If you heat the nozzle/],
  ])('has one item for %j, and only while a job waits', (report, text) => {
    const shop = onePrinter();
    expect(today(shop, report)).toEqual([]);
    const items = today(shop.do(fileJob('A', { copies: 3 })), report);
    expect(items).toEqual([expect.stringMatching(/^waiting\/P1 /)]);
    expect(items[0]).toMatch(text);
  });

  it.each(PASSING)('has none while %j may still pass', (report) => {
    expect(today(onePrinter().do(fileJob('A')), { ...report, stalled: false })).toEqual([]);
  });

  it('has one for a slot that never settles', () => {
    const shop = onePrinter().do(fileJob('A'));
    shop.do(reportsOf(shop, 'P1').machine({ trays: [tray(1, { loaded: true })] }));
    const flapping = { trays: [{ ...tray(1, { loaded: true, material: 'PLA' }), feeding: null }] };
    expect(today(shop, { ...flapping, stalled: false })).toEqual([]);
    expect(today(shop, flapping)).toEqual([expect.stringMatching(/^waiting\/P1 .*have just changed/)]);
  });

  it('is told to load filament on the same trip as the plate', () => {
    const shop = onePrinter().do(fileJob('A'), { type: 'printer.restarted', printer: 'P1' });
    expect(today(shop, { emptyTools: [0] })).toEqual([expect.stringMatching(/^plate\/P1 .*Load filament/)]);
    expect(today(shop)).toEqual([expect.not.stringContaining('Load filament')]);
  });

  it('has none if another printer takes the last copy at once', () => {
    expect(today(automaticShop('P1', 'P2').do(fileJob('A')), WARM)).toEqual([]);
    expect(today(automaticShop('P1', 'P2').do(fileJob('A', { copies: 2 })), WARM)).toHaveLength(1);
  });
});

describe('a printer that is ready', () => {
  it.each<[string, (shop: ShopFixture) => unknown, RegExp]>([
    [
      'a job without a file',
      (shop) => shop.do(job('A')),
      /^waiting\/P1 start: Job has no file: Only jobs with a library file/,
    ],
    [
      'an unknown model',
      (shop) => shop.do(file('b', { printerModel: null }), fileJob('A', { fileId: fileId('b') })),
      /^waiting\/P1 start: Printer model unknown: The file names no printer model/,
    ],
    [
      'a file that may be cut',
      (shop) =>
        shop.do(file('b', { plates: [plate({ mayBeCut: true })] }), fileJob('A', { fileId: fileId('b') })),
      /^waiting\/P1 acceptFile: File may be incomplete: [^(]* starts the job/,
    ],
    [
      'another nozzle',
      (shop) =>
        shop.do(
          { type: 'printer.edit', id: 'P1', nozzlesUm: [400] },
          file('b', { nozzleUm: 600 }),
          fileJob('A', { fileId: fileId('b') }),
        ),
      /^waiting\/P1 start: Wrong nozzle: Needs a 0.6.mm nozzle.*\(Fit a/,
    ],
    [
      'printer control',
      (shop) => shop.do(fileJob('A'), { type: 'settings.edit', printerControl: false }),
      /^waiting\/P1 enableControl/,
    ],
    [
      'a spool from the shelf',
      (shop) => shop.do(spool('X', {}, { material: 'PLA-CF' }), fileJob('A', { material: 'PLA-CF' })),
      /^spoolChange\/P1/,
    ],
    [
      'a confirmation',
      (shop) => shop.do(fileJob('A'), { type: 'printer.restarted', printer: 'P1' }),
      /^plate\/P1/,
    ],
  ])('has one item when it waits for %s', (_, arrange, text) => {
    const shop = onePrinter();
    arrange(shop);
    expect(today(shop)).toEqual([expect.stringMatching(text)]);
  });

  it.each(['clock', 'superseded'] as const)('says that dispatch is halted (%s)', (halt) => {
    expect(today(onePrinter().do(fileJob('A')), {}, halt)).toEqual([
      expect.stringMatching(/^waiting\/P1 openShop/),
    ]);
  });

  it('says that a file is being scanned only once that has taken too long', () => {
    const shop = onePrinter().do(
      file('b', { plates: [plate({ scan: undefined })] }),
      fileJob('A', { fileId: fileId('b') }),
    );
    expect(today(shop)).toEqual([]);
    expect(today(shop.advance(40_000))).toEqual([
      expect.stringMatching(/^waiting\/P1 start: .*being checked/),
    ]);
  });

  it('says that its spool has run low, when there is no other', () => {
    const shop = onePrinter().do({ type: 'spool.retire', id: 'S2' }, fileJob('A', { copies: 2 }));
    endAs(shop.do(dispatch(shop, 'A')), 'done').do(clearPlate(shop, 'P1'));
    shop.do({ type: 'spool.weigh', id: 'S1', remainingMg: 1_000 });
    expect(today(shop)).toContainEqual(expect.stringMatching(/^waiting\/P1 (reorder|changeSpool)/));
  });

  it('says why a job that failed to start is on hold, once the failure has been dismissed', () => {
    const shop = automaticShop('P1', 'P2').do(fileJob('A'));
    for (const id of ['P1', 'P2']) shop.do(dispatch(shop, 'A', id)).do(reportsOf(shop, id).release());
    for (const id of ['P1', 'P2']) shop.do({ type: 'printer.dismiss', id }, clearPlate(shop, id));
    expect(today(shop)).toEqual([expect.stringMatching(/^held\/P\d release: .*on 2 printers/)]);
  });

  it('offers to release a held job on a few printers at most', () => {
    const shop = automaticShop('P1', 'P2').do(fileJob('A', { copies: 9 }));
    for (const id of ['P3', 'P4', 'P5'])
      shop.do(printer(id, { model: shop.printer('P1').model, autoDispatch: true }), connect(id), {
        type: 'printer.clear',
        id,
      });
    expect(today(shop.do({ type: 'job.hold', id: 'A', held: true }))).toEqual(
      ['P1', 'P2', 'P3'].map((id) => `held/${id} release: Job on hold: Someone put the job on hold.`),
    );
  });

  it.each([{ spool: 'X' }, {}])('has no item while another printer uses the only spool for %j', (pin) => {
    const shop = automaticShop('P1', 'P2').do(
      { type: 'spool.move', id: 'S2' },
      spool('X', {}, { material: 'PLA-CF' }),
      { type: 'spool.move', id: 'X', printer: 'P2' },
      fileJob('A', { copies: 3, material: 'PLA-CF', ...pin }),
    );
    expect(today(shop)).toEqual([]);
    expect(today(shop.do(dispatch(shop, 'A', 'P2')))).toEqual([]);
  });

  it('asks only one of many printers for the filament of one copy', () => {
    const shop = automaticShop('P1', 'P2').do(fileJob('A', { material: 'PLA-CF' }));
    for (const id of ['P3', 'P4'])
      shop.do(printer(id, { model: shop.printer('P1').model, autoDispatch: true }), connect(id), {
        type: 'printer.clear',
        id,
      });
    expect(today(shop).filter((line) => line.startsWith('waiting'))).toHaveLength(1);
  });
});

it('asks for a trial print only while the plate is clear', () => {
  const shop = onePrinter().do(fileJob('A'));
  const traits = { formats: ['gcode'], uniqueIdentity: false, experimental: true };
  shop.do(reportsOf(shop, 'P1').identify({ traits }));
  expect(today(shop)).toEqual([expect.stringMatching(/^start\/P1 /)]);
  shop.do({ type: 'job.start', id: 'A', printer: 'P1' });
  shop.do(reportsOf(shop, 'P1').advance('starting')).do(reportsOf(shop, 'P1').end('cancelled'));
  expect(today(shop)).toEqual([expect.stringMatching(/^failed\/P1 /)]);
});

it('has no item for a wait that the shop chose', () => {
  const waiting = () => onePrinter().do(fileJob('A'));
  const always = [{ days: [1, 2, 3, 4, 5, 6, 7], from: '00:00', to: '00:00' }];
  expect(today(waiting().do({ type: 'settings.edit', quietHours: always }))).toEqual([]);
  expect(today(waiting().do({ type: 'printer.maintain', id: 'P1', on: true }), WARM)).toEqual([]);
  expect(today(waiting().do({ type: 'job.hold', id: 'A', held: true }), WARM)).not.toContainEqual(
    expect.stringMatching(/^waiting/),
  );
  expect(today(waiting().do({ type: 'dispatch.pause', paused: true }), WARM)).toEqual([
    expect.stringMatching(/^dispatchPaused/),
  ]);
});

it('counts a hold as a stop only if PrintRaft chose it', () => {
  const stops = (shop: ShopFixture) => {
    shop.do({ type: 'printer.edit', id: 'P1', selfClearing: true, clears: 'plate', ejectSnippet: 'M400' });
    const statuses = new Map([...shop.printers.keys()].map((id) => [id, IDLE]));
    const input = { shop, statuses, now: shop.now, health: null };
    return findStops({ ...input, plan: drain(attentionPlan(input)) }).map(({ item }) => item.id);
  };
  expect(stops(onePrinter().do(fileJob('A'), { type: 'job.hold', id: 'A', held: true }))).toEqual([]);
  const shop = automaticShop('P1', 'P2').do(fileJob('A'));
  for (const id of ['P1', 'P2']) shop.do(dispatch(shop, 'A', id)).do(reportsOf(shop, id).release());
  for (const id of ['P1', 'P2']) shop.do({ type: 'printer.dismiss', id }, clearPlate(shop, id));
  expect(stops(shop)).toEqual(['held/P1']);
});

it.each([
  ['model', /^\S+ start: Start by hand: This printer model is new to PrintRaft/],
  ['changer', /^\S+ start: Start by hand: Its filament changer is new to PrintRaft/],
] as const)('starts nothing by itself on a printer with an unknown %s, and says why', (unknownPart, item) => {
  const shop = onePrinter().do(fileJob('A'));
  shop.do(reportsOf(shop, 'P1').machine({ unknownPart }));
  expect(today(shop, { unknownPart })).toEqual([expect.stringMatching(item)]);
  expect(shop.try(dispatch(shop, 'A')).ok).toBe(false);
  expect(shop.try({ type: 'job.start', id: 'A', printer: 'P1' }).ok).toBe(true);
});
