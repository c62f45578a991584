import { describe, expect, it } from 'vitest';
import type { FileMetadata, Plate, PlateFilament } from '../files/schema.ts';
import { type Machine, type TrayFacts, UNKNOWN_MACHINE } from '../machines/schema.ts';
import type { MachineStatus } from '../machines/status.ts';
import { clearPlate, connect, nozzle, reportsOf, tray } from '../testing/connected.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { severityOf } from './blockers.ts';
import type { BlockerCode } from './schema.ts';
import { ShopFacts } from './facts.ts';
import type { MappingOptions } from './mapping.ts';
import { allBlockers, preflight } from './preflight.ts';

const BLACK = { colour: 'Black', hex: '#000000' };
const WHITE = { colour: 'White', hex: '#ffffff' };

type Setup = Readonly<{
  record?: object;
  /** Null leaves the printer unconnected. */
  machine?: Partial<Machine> | null;
  /** Products by slot. The spool in slot n is `Sn`. */
  loaded?: readonly (object | null)[];
  tools?: readonly Partial<PlateFilament>[];
  plate?: Partial<Plate>;
  file?: Partial<FileMetadata>;
  job?: object;
}>;

/** An automatic printer P with a confirmed plate, and a job J whose file needs 50 g of black PLA for each tool. */
function shopWith({ record, machine = {}, loaded = [BLACK], tools = [{}], ...rest }: Setup = {}) {
  const filaments = tools.map((more, tool): PlateFilament => ({
    tool,
    material: 'PLA',
    colourHex: '#000000',
    weightMg: 50_000,
    lengthMm: null,
    ...more,
  }));
  const shop = new ShopFixture().do(
    file('part.gcode', { plates: [plate({ filaments, ...rest.plate })], ...rest.file }),
    printer('P', { slots: 4, autoDispatch: true, ...record }),
  );
  loaded.forEach((product, index) => {
    const id = `S${index + 1}`;
    if (product) shop.do(spool(id, {}, product), { type: 'spool.move', id, printer: 'P', slot: index + 1 });
  });
  if (machine !== null) {
    shop.do(connect('P'));
    shop.do(reportsOf(shop, 'P').machine(machine), clearPlate(shop, 'P'));
  }
  const materials = filaments.map(({ tool, material, colourHex, weightMg }) => ({
    tool,
    material,
    weightMg: weightMg ?? 0,
    colour: colourHex,
  }));
  return shop.do({ type: 'job.create', id: 'J', fileId: fileId('part.gcode'), materials, ...rest.job });
}

const check = (shop: ShopFixture, options?: MappingOptions, status?: MachineStatus) =>
  preflight(new ShopFacts(shop, status && { get: () => status }), shop.job('J'), shop.printer('P'), options);

/** Such as `hard material`. */
const verdict = (...args: Parameters<typeof check>) =>
  allBlockers(check(...args)).map((blocker) => `${severityOf(blocker)} ${blocker.code}`);

const start = (shop: ShopFixture, more: object = {}) =>
  shop.refusal({ type: 'job.start', id: 'J', printer: 'P', ...more });
const dispatch = (shop: ShopFixture) =>
  shop.try({ type: 'job.dispatch', id: 'J', printer: 'P', after: null, decision: 'next' }).ok;
const running = (shop: ShopFixture) => shop.print(shop.printer('P').print ?? '');

const ams = (...trays: readonly Partial<TrayFacts>[]): Partial<Machine> => ({
  toolMapping: 'mapped',
  nozzles: [nozzle(400)],
  trays: trays.map((facts, index) => tray(index + 1, { loaded: true, material: 'PLA', ...facts })),
});

describe('filament that is changed by hand', () => {
  const RED = { colour: 'Red', hex: '#ff0000' };
  const byHand = (changedByHand: number[], setup: Setup = {}) =>
    shopWith({
      record: { slots: 1 },
      tools: [BLACK, WHITE, RED].slice(0, changedByHand.length).map(({ hex }) => ({ colourHex: hex })),
      plate: { scan: { heightMm: null, repeats: 1, changedByHand } },
      ...setup,
    });
  const reserved = (shop: ShopFixture, ...ids: string[]) => ids.map((id) => shop.spool(id).printingMg);

  it.each([{}, null, ams({ external: true })])('promises each spool to a start by hand (%j)', (machine) => {
    const shop = byHand([0, 1, 2], { machine }).do(spool('W', {}, WHITE), spool('R', {}, RED));
    expect(verdict(shop)).toEqual(['manual changeByHand']);
    expect(dispatch(shop)).toBe(false);
    expect(start(shop)).toBe('accepted');
    expect(reserved(shop, 'S1', 'W', 'R')).toEqual([50_000, 50_000, 50_000]);
    expect(shop.printer('P').loaded).toEqual(['S1']);
    expect(verdict(shop, { print: running(shop) })).toEqual(['manual changeByHand']);
  });

  it('needs the colour that prints first in the slot', () => {
    const shop = byHand([1, 0]).do(spool('W', {}, WHITE));
    expect(start(shop)).toMatchObject({ params: { reasons: [{ code: 'colour', has: 'Black' }] } });
    expect(check(shop, { shelf: true }).mapping).toMatchObject([
      { spool: 'S1', loadInto: null },
      { spool: 'W', loadInto: 1 },
    ]);
  });

  it('warns if the shop lacks a later colour, and keeps asking for it', () => {
    const shop = byHand([0, 1]);
    expect(verdict(shop)).toEqual(['soft shortfall', 'manual changeByHand']);
    expect(start(shop, { anyway: true })).toBe('accepted');
    shop.do({ type: 'spool.link', id: 'S1', printer: 'P', slot: 1 });
    expect(running(shop).materials).toMatchObject([{ spool: 'S1' }, { spool: '' }]);
    expect(shop.job('J').materials[1]?.colour).toBe('#ffffff');
  });

  it('starts in a shop without spools, and then forgets what the slot held', () => {
    const shop = byHand([0, 1], { loaded: [], machine: null });
    shop.do({ type: 'printer.setFilament', id: 'P', slot: 1, filament: { material: 'PLA', ...BLACK } });
    expect(start(shop)).toBe('accepted');
    expect(shop.do({ type: 'job.finish', id: 'J' }).printer('P').stated).toEqual([]);
  });

  it('takes a spool out of an idle printer, which must not start with it', () => {
    const shop = byHand([0, 1]).do(printer('Q'), spool('W', {}, WHITE));
    shop.do({ type: 'spool.move', id: 'W', printer: 'Q', slot: 1 });
    expect(start(shop)).toBe('accepted');
    expect(shop.printer('Q').loaded).toEqual([]);
  });

  it.each([true, false])('charges both spools (change recorded: %s)', (isRecorded) => {
    const shop = byHand([0, 1], { machine: null }).do(spool('W', {}, WHITE));
    start(shop);
    if (isRecorded) shop.do({ type: 'printer.changeSpool', id: 'P', from: 'S1', spool: 'W' });
    shop.do({ type: 'job.finish', id: 'J' });
    expect(['S1', 'W'].map((id) => shop.spool(id).remainingMg)).toEqual([950_000, 950_000]);
    // Otherwise the next print would be white, and booked as black.
    expect(shop.spool(isRecorded ? 'W' : 'S1')).toMatchObject({
      slot: 1,
      doubt: isRecorded ? null : 'changed',
    });
  });

  it('is left to a printer that has a slot for each tool', () => {
    expect(verdict(byHand([0, 1], { record: { slots: 2 }, loaded: [BLACK, WHITE] }))).toEqual([]);
  });
});

describe('fixed tools', () => {
  it('never prints PLA from a tool that holds PETG, and names the spool to move', () => {
    const shop = shopWith({ loaded: [{ ...BLACK, material: 'PETG' }, BLACK] });
    expect(check(shop).blockers).toEqual([
      {
        code: 'material',
        wants: 'PLA',
        has: 'PETG',
        tool: 0,
        slot: '1',
        spare: { material: 'PLA', colour: 'Black' },
      },
    ]);
    expect(dispatch(shop)).toBe(false);
    for (const choice of [{}, { spool: 'S2' }, { spools: [{ tool: 0, slot: 2 }] }])
      expect(start(shop, { anyway: true, ...choice })).toMatchObject({ code: 'doesNotFit' });
    expect(check(shop, { shelf: true }).mapping).toMatchObject([{ spool: 'S2', slot: 2, loadInto: 1 }]);
  });

  it.each([{}, null])(
    'charges the spool in the tool once a person accepts its colour (machine %j)',
    (machine) => {
      const shop = shopWith({ machine, loaded: [WHITE, BLACK] });
      expect(start(shop)).toMatchObject({ params: { reasons: [{ code: 'colour', has: 'White' }] } });
      expect(start(shop, { anyway: true })).toBe('accepted');
      expect(running(shop).materials).toMatchObject([{ spool: 'S1', slot: 1, plannedMg: 50_000 }]);
    },
  );

  it('accepts another colour when the wanted one is not in stock at all', () => {
    expect(start(shopWith({ loaded: [WHITE] }), { anyway: true })).toBe('accepted');
  });

  it('names another spool for each tool', () => {
    const petg = { material: 'PETG' };
    const tools = [{ colourHex: null }, { colourHex: null }];
    expect(check(shopWith({ loaded: [petg, petg, BLACK, WHITE], tools })).blockers).toMatchObject([
      { slot: '1', spare: { colour: 'Black' } },
      { slot: '2', spare: { colour: 'White' } },
    ]);
  });

  it('ties each tool that is used to its own slot', () => {
    const shop = shopWith({
      loaded: [WHITE, BLACK, BLACK, WHITE],
      tools: [{ tool: 2 }, { tool: 3, colourHex: '#ffffff' }],
    });
    expect(dispatch(shop)).toBe(true);
    expect(running(shop).materials.map(({ spool }) => spool)).toEqual(['S3', 'S4']);
  });

  it('does not count on the printer to continue from another tool', () => {
    const shop = shopWith({ loaded: [BLACK, BLACK] }).do({
      type: 'spool.weigh',
      id: 'S1',
      remainingMg: 20_000,
    });
    expect(verdict(shop)).toEqual(['soft runsOut']);
  });

  it('loads a chosen spool into the slot of its tool, unless that holds another polymer', () => {
    const shop = shopWith({ loaded: [], tools: [{ tool: 1 }] }).do(spool('X', {}, BLACK));
    expect(start(shop, { spool: 'X' })).toBe('accepted');
    expect(shop.printer('P').loaded).toEqual([null, 'X']);
    const chosen = [{ tool: 0, spool: 'X' }];
    const holding = (product: object) => shopWith({ loaded: [product] }).do(spool('X', {}, BLACK));
    expect(verdict(holding(WHITE), { chosen })).toEqual(['soft notLoaded']);
    expect(verdict(holding({ material: 'ABS' }), { chosen })).toEqual(['hard notLoaded']);
  });

  it('asks the file for the polymer, whatever the job says', () => {
    const job = { materials: [{ material: 'PETG', weightMg: 1_000 }] };
    expect(verdict(shopWith({ job, loaded: [{ material: 'PETG' }] }))).toEqual(['hard slicedMaterial']);
  });

  it('leaves the slots open if nothing says which one a tool uses', () => {
    const loaded = [{ material: 'PETG' }, BLACK];
    expect(verdict(shopWith({ machine: null, loaded, job: { fileId: null, file: 'a.gcode' } }))).toEqual([]);
    expect(verdict(shopWith({ machine: null, loaded, file: { format: '3mf' } }))).toEqual([]);
  });
});

describe('what the file states', () => {
  const volume = (mm: number) => ({ widthMm: mm, depthMm: mm, heightMm: null });
  const twoTools = {
    trays: [tray(1, { nozzles: [0] }), tray(2, { nozzles: [1] })],
    nozzles: [nozzle(400), nozzle(600)],
  };

  it.each<[string, Setup, string[]]>([
    ['a tool that is missing', { record: { slots: 1 }, tools: [{ tool: 2 }] }, ['hard missingTool']],
    [
      'a tool that the printer does not report',
      { machine: twoTools, tools: [{ tool: 2 }] },
      ['hard missingTool'],
    ],
    ['a changer', { record: { slots: 1 }, plate: { changer: 'MMU3' } }, ['hard changer']],
    ['a variant', { tools: [{ material: 'PLA-CF' }] }, ['soft material']],
    [
      'a close polymer',
      { tools: [{ material: 'ASA' }], loaded: [{ ...BLACK, material: 'ABS' }] },
      ['soft material'],
    ],
    [
      'a plate type',
      { record: { plate: 'Cool Plate' }, plate: { plateType: 'Textured PEI Plate' } },
      ['soft plateType'],
    ],
    ['a plate type that the record leaves open', { plate: { plateType: 'Textured PEI Plate' } }, []],
    ['a recorded nozzle', { record: { nozzlesUm: [600] } }, ['soft nozzle']],
    [
      'a reported nozzle',
      { record: { nozzlesUm: [400] }, machine: { nozzles: [nozzle(600)] } },
      ['hard nozzle'],
    ],
    ['an outdated record', { record: { nozzlesUm: [600] }, machine: { nozzles: [nozzle(400)] } }, []],
    [
      'a nozzle that the job overrides',
      { job: { nozzleUm: 600 }, machine: { nozzles: [nozzle(600)] } },
      ['hard nozzle'],
    ],
    [
      'the nozzle of its own tool',
      { machine: twoTools, loaded: [null, BLACK], tools: [{ tool: 1 }] },
      ['hard nozzle'],
    ],
    [
      'a nozzle for each tool',
      { machine: twoTools, loaded: [BLACK, BLACK], tools: [{}, { nozzleUm: 600 }] },
      [],
    ],
    ['a larger bed', { record: { widthMm: 250 }, plate: { buildVolume: volume(350) } }, ['hard volume']],
    ['a bed of about the same size', { record: { widthMm: 220 }, plate: { buildVolume: volume(235) } }, []],
    [
      'a small print on a larger bed',
      { record: { widthMm: 250 }, plate: { buildVolume: volume(350), requiredVolume: volume(200) } },
      [],
    ],
    [
      'a model, on a printer whose own is unknown',
      { record: { maker: 'Generic', model: 'Unknown' } },
      ['soft model'],
    ],
    ['another model', { record: { model: 'XL' } }, ['hard model']],
    [
      'a print at the edge of another printer’s bed',
      {
        record: { widthMm: 235, slicerModels: ['P1S'] },
        file: { printerModel: 'P1S' },
        plate: { buildVolume: volume(256), requiredVolume: volume(250) },
      },
      ['hard volume'],
    ],
    ['a format', { file: { format: 'bgcode' } }, ['hard format']],
    [
      'a tool that the job leaves out',
      { job: { materials: [{ tool: 1, material: 'PLA', weightMg: 1 }] }, loaded: [BLACK, BLACK] },
      ['hard unlistedTool'],
    ],
    [
      'nothing',
      { file: { printerModel: null, nozzleUm: null }, plate: { filaments: [] } },
      ['manual unknownModel'],
    ],
  ])('judges %s', (_, setup, expected) => {
    const shop = shopWith(setup);
    expect(verdict(shop)).toEqual(expected);
    expect(dispatch(shop)).toBe(expected.length === 0);
    const startsAnyway = start(shopWith(setup), { anyway: true }) === 'accepted';
    expect(startsAnyway).toBe(!expected.some((blocker) => blocker.startsWith('hard')));
  });
});

describe('mapped tools', () => {
  it('gives no other tool the slot into which a chosen spool goes', () => {
    const shop = shopWith({ machine: ams({}, {}), loaded: [BLACK, BLACK], tools: [{}, {}] });
    shop.do(spool('X', {}, BLACK));
    expect(start(shop, { anyway: true, spools: [{ tool: 0, spool: 'X', slot: 1 }] })).toBe('accepted');
    expect(shop.printer('P').loaded).toEqual(['X', 'S2']);
    expect(running(shop).materials.map(({ spool }) => spool)).toEqual(['X', 'S2']);
  });

  it('puts a chosen spool into no slot that was chosen for a later tool', () => {
    const shop = shopWith({ machine: ams({}, {}), loaded: [BLACK, BLACK], tools: [{}, {}] });
    shop.do(spool('X', {}, BLACK));
    const chosen = [
      { tool: 0, spool: 'X' },
      { tool: 1, slot: 2 },
    ];
    expect(check(shop, { chosen }).mapping).toMatchObject([{ loadInto: 1 }, { slot: 2 }]);
  });

  it('does not take a chosen spool to be in a slot that reads the tag of another', () => {
    const shop = shopWith({ machine: ams({ tag: 'T' }) });
    shop.do({ type: 'spool.link', id: 'S1', printer: 'P' }, spool('X', {}, BLACK));
    expect(verdict(shop, { chosen: [{ tool: 0, spool: 'X' }] })).toEqual(['hard notLoaded']);
  });

  const black = { colourHex: '#000000' };
  const white = { colourHex: '#ffffff' };
  const red = { colourHex: '#ff0000' };

  it('takes each filament from wherever it is, and lets a person choose another slot', () => {
    const setup = { machine: ams(white, black, black), loaded: [WHITE, BLACK, BLACK] };
    expect(check(shopWith(setup)).mapping).toMatchObject([{ slot: 2, spool: 'S2' }]);
    const shop = shopWith(setup);
    expect(start(shop, { spools: [{ tool: 0, slot: 3 }] })).toBe('accepted');
    expect(running(shop).materials).toMatchObject([{ slot: 3, spool: 'S3' }]);
  });

  it('feeds a nozzle only from its own side', () => {
    const nozzles = [nozzle(400, 'right'), nozzle(400, 'left')];
    const withLeft = (left: object, product: object) =>
      shopWith({
        machine: { ...ams({ ...black, nozzles: [0] }, { ...left, nozzles: [1] }), nozzles },
        loaded: [BLACK, product],
        tools: [{ side: 'left' }],
      });
    expect(check(withLeft(black, BLACK)).mapping).toMatchObject([{ slot: 2 }]);
    const shop = withLeft({ material: 'PETG' }, { material: 'PETG' });
    expect(check(shop).blockers).toMatchObject([{ code: 'wrongSlot', from: '1', slot: '2' }]);
    expect(start(shop, { anyway: true })).toMatchObject({ code: 'doesNotFit' });
  });

  it('chooses the tool head whose nozzle has the right size', () => {
    const machine = {
      ...ams({ ...black, nozzles: [0] }, { ...black, nozzles: [1] }),
      nozzles: [nozzle(600), nozzle(400)],
    };
    expect(check(shopWith({ machine, loaded: [BLACK, BLACK] })).mapping).toMatchObject([{ slot: 2 }]);
  });

  it('neither dispatches on a slot that differs from its record, nor charges its spool', () => {
    const shop = shopWith({ machine: ams(red) });
    expect(check(shop).blockers).toMatchObject([
      { code: 'slotInDoubt', slot: '1', linked: { colour: 'Black' }, has: { colour: '#ff0000' } },
      { code: 'colour', wants: '#000000', has: '#ff0000' },
    ]);
    expect(dispatch(shop)).toBe(false);
    expect(start(shop, { anyway: true, spool: 'S1' })).toBe('accepted');
    shop.do(reportsOf(shop, 'P').advance('starting')).do(reportsOf(shop, 'P').end('done'));
    expect([shop.job('J').status, shop.spool('S1').remainingMg]).toEqual(['Done', 1_000_000]);
  });

  it.each([red, { material: 'PETG' }])('names the slot that should have had the filament (%j)', (now) => {
    const shop = shopWith({ machine: ams(now, white), loaded: [BLACK, WHITE] });
    expect(check(shop).blockers).toMatchObject([
      { code: 'slotInDoubt', slot: '1' },
      { code: 'colour', slot: '2' },
    ]);
    expect(verdict(shop, { chosen: [{ tool: 0, slot: 2 }] })).toEqual(['soft colour']);
  });

  it('says what is loaded if no tray has the polymer', () => {
    const shop = shopWith({ machine: ams({ material: 'PETG' }, { material: 'ABS' }), loaded: [] }).do(
      spool('X', {}, BLACK),
    );
    expect(start(shop)).toMatchObject({
      params: {
        reasons: [
          { code: 'noSpool', wants: { material: 'PLA' }, has: [{ material: 'PETG' }, { material: 'ABS' }] },
        ],
      },
    });
  });

  it('prefers a slot that can be trusted', () => {
    const shop = shopWith({ machine: ams(red, black), loaded: [BLACK, BLACK] });
    expect(dispatch(shop)).toBe(true);
    expect(running(shop).spool).toBe('S2');
  });

  it.each([{ material: 'PETG' }, { loaded: false }])('never starts from a tray that reports %j', (facts) => {
    for (const choice of [{}, { spool: 'S1' }])
      expect(start(shopWith({ machine: ams(facts) }), { anyway: true, ...choice })).not.toBe('accepted');
  });

  it('lets only a person start from a tray without a spool or a colour', () => {
    const shop = shopWith({ machine: ams({ material: 'PETG' }, {}), loaded: [] });
    expect(verdict(shop)).toEqual(['manual unlinked']);
    expect(dispatch(shop)).toBe(false);
    expect(start(shop)).toBe('accepted');
    expect(running(shop).materials).toMatchObject([{ slot: 2, spool: '' }]);
  });

  it('links a chosen spool to the tray that reports it', () => {
    const shop = shopWith({ machine: ams({ material: 'PETG' }, black), loaded: [] }).do(
      spool('X', {}, BLACK),
    );
    expect(start(shop, { spool: 'X' })).toBe('accepted');
    expect(shop.printer('P').loaded).toEqual([null, 'X']);
  });

  it('does not believe a spool holder that has no linked spool', () => {
    const shop = shopWith({
      machine: ams({ loaded: false }, { ...black, external: true, loaded: null }),
      loaded: [],
    });
    expect(start(shop, { anyway: true })).not.toBe('accepted');
  });
});

describe('the live status', () => {
  const IDLE: MachineStatus = {
    ...UNKNOWN_MACHINE,
    state: 'idle',
    problem: null,
    faults: [],
    storage: null,
    temperatures: [],
  };

  it.each<[Partial<MachineStatus>, string[]]>([
    [{}, []],
    [{ state: 'busy' }, ['hard inUse']],
    [{ state: 'busy', busyWith: { kind: 'question' }, controls: ['close-prompt'] }, ['soft prompt']],
    [{ state: 'busy', busyWith: { kind: 'question' } }, ['hard inUse']],
    [{ state: 'off' }, ['hard switchedOff']],
    [{ state: 'error' }, ['hard notReady']],
    [{ stale: true }, ['soft offline']],
    [{ state: 'offline', problem: { code: 'identityChanged', detail: '' } }, ['hard offline']],
    [{ storage: { state: 'missing' } }, ['hard noStorage']],
    [{ emptyTools: [0] }, ['soft noFilament']],
    [{ emptyTools: [1] }, []],
    [{ temperatures: [{ heater: 'bed', target: 60 }] }, ['manual heaters']],
    [{ nozzles: [nozzle(600)] }, ['hard nozzle', 'manual settling']],
  ])('judges %j', (status, expected) => {
    const shop = shopWith();
    shop.do(reportsOf(shop, 'P').consent());
    expect(verdict(shop, {}, { ...IDLE, ...status })).toEqual(expected);
  });
});

describe('the check before `starting`', () => {
  const commit = (shop: ShopFixture) => shop.refusal(reportsOf(shop, 'P').advance('starting'));
  const refusedFor = (code: BlockerCode) => ({ code: 'doesNotFit', params: { reasons: [{ code }] } });

  it('refuses a print whose spool has changed slots', () => {
    const shop = shopWith();
    start(shop);
    expect(commit(shop.do({ type: 'spool.move', id: 'S1', printer: 'P', slot: 2 }))).toMatchObject(
      refusedFor('slotChanged'),
    );
  });

  it('lets through what a person accepted, and nothing else', () => {
    const accepted = () => {
      const shop = shopWith({ machine: ams({ colourHex: '#ffffff' }), loaded: [] });
      expect(start(shop, { anyway: true })).toBe('accepted');
      return shop;
    };
    expect(commit(accepted())).toBe('accepted');
    const shop = accepted();
    shop.do(reportsOf(shop, 'P').machine(ams({ colourHex: '#ff0000' })));
    expect(commit(shop)).toMatchObject(refusedFor('colour'));
  });

  it('checks the file that was uploaded, although another would now suit the nozzle', () => {
    const shop = shopWith({ machine: { nozzles: [nozzle(400)] } }).do(file('wide.gcode', { nozzleUm: 600 }));
    shop.do({ type: 'part.setPlate', id: shop.job('J').part!, fileId: fileId('wide.gcode') });
    expect(dispatch(shop)).toBe(true);
    shop.do(reportsOf(shop, 'P').machine({ nozzles: [nozzle(600)] }));
    expect(commit(shop)).toMatchObject(refusedFor('nozzle'));

    const reason = { code: 'preflight', detail: '' };
    shop.do({ ...reportsOf(shop, 'P').release(), reason } as never);
    expect(dispatch(shop)).toBe(true);
    expect(running(shop).fileId).toBe(fileId('wide.gcode'));
  });
});
