import { describe, expect, it } from 'vitest';
import type { CommandInput, InternalCommand } from '../commands.ts';
import { connect, fileJob } from '../testing/connected.ts';
import { automaticShop, dispatch } from '../testing/dispatch.ts';
import { token } from '../testing/people.ts';
import { job, OPEN_V1, printer, type ShopFixture, spool } from '../testing/shop-fixture.ts';
import { TAG_FIELD } from '../testing/spoolman.ts';
import { OWNER, type Principal, V1_CLIENT, viaV1 } from '../access/permissions.ts';

const G = 1_000;
const tokenOf = (n: number) => ({ kind: 'token', id: `T-000${n}` }) as const;
const SPOOLMAN = tokenOf(1);
const OF_P1 = tokenOf(2);
const OF_MANUAL = tokenOf(3);
const SLICER = tokenOf(4);

/** P1 waits for work with S1, and P2 holds S2. Both are black PLA, F-0001. The shelf has red ABS, F-0002. */
const shop = () =>
  automaticShop('P1').do(
    OPEN_V1,
    printer('Manual'),
    spool('Shelf', {}, { material: 'ABS', colour: 'Red' }),
    token('Scale', 'spoolman'),
    { ...token('P1', 'spoolman'), printer: 'P1' },
    { ...token('Manual', 'spoolman'), printer: 'Manual' },
    token('Laptop', 'slicer'),
  );
const weigh = (id: string, grams: number) => ({ type: 'spool.weigh', id, remainingMg: grams * G }) as const;
const onS1 = (fields: object): InternalCommand => ({ type: 'spoolman.updateSpool', id: 'S1', ...fields });
const onPla = (fields: object): InternalCommand => ({
  type: 'spoolman.updateFilament',
  id: 'F-0001',
  ...fields,
});
const starts = (fixture: ShopFixture) => fixture.as().try(dispatch(fixture, 'J')).ok;
const IN_P1 = { code: 'inConnectedPrinter', params: { spool: 'S1', printer: 'P1' } };
const WOULD_START = { code: 'wouldStart', params: { job: 'J', printer: 'P1' } };

describe.each<Principal>([SPOOLMAN, OWNER])('the Spoolman API as $kind', (client) => {
  it.each([
    onPla({ material: 'PETG' }),
    onPla({ colour: 'Blue' }),
    onPla({ hex: '#0000ff' }),
    onPla({ moreHexes: ['#0000ff'] }),
    onPla({ diameterUm: 2_850 }),
    onS1({ filament: 'F-0002' }),
    onS1({ remainingMg: 600 * G }),
    onS1({ usedMg: 0 }),
    onS1({ totalMg: 2_000 * G }),
    { type: 'spoolman.use', id: 'S1', mg: -G } as const,
  ])('puts a loaded spool in doubt with %o', (command) => {
    const fixture = shop().do(weigh('S1', 500)).as(client).do(command);
    expect([fixture.spool('S1').doubt, fixture.spool('Shelf').doubt]).toEqual(['edited', null]);
    expect(starts(fixture.as(OWNER).do(fileJob('J')))).toBe(false);
  });

  it('keeps the doubt when the edit is taken back', () => {
    const fixture = shop()
      .as(client)
      .do(onPla({ material: 'ABS' }), onPla({ material: 'PLA' }));
    expect([fixture.spool('S1').doubt, fixture.spool('S2').doubt]).toEqual(['edited', 'edited']);
  });

  it('leaves dispatch running after harmless edits', () => {
    const fixture = shop().do(fileJob('J')).as(client);
    fixture.do(
      onPla({ material: 'PLA', colour: 'Black', maker: 'Acme', priceCents: 1_999 }),
      onS1({ note: 'Dried', filament: 'F-0001', remainingMg: 900 * G }),
      { type: 'spoolman.use', id: 'S1', mg: 10 * G },
      { type: 'spoolman.updateFilament', id: 'F-0002', material: 'PLA' },
      { type: 'spoolman.addSpool', filament: 'F-0001' },
    );
    expect(starts(fixture)).toBe(true);
  });

  it.each([{ location: 'Shelf A' }, { location: '' }, { archived: true }, { deleted: true }])(
    'cannot unload a connected printer with %o',
    (fields) => expect(shop().as(client).refusal(onS1(fields))).toEqual(IN_P1),
  );

  it('still edits and unloads a spool in a printer that is not connected', () => {
    const fixture = shop().do({ type: 'printer.disconnect', id: 'P1' }).as(client);
    expect(fixture.do(onPla({ material: 'ABS' })).spool('S1').doubt).toBeNull();
    expect(fixture.do(onS1({ location: 'Shelf A' })).printer('P1').loaded).toEqual([]);
  });
});

describe('stock that a job waits for', () => {
  /** All PLA goes to a job ahead of J. */
  const short = () =>
    shop().do(
      spool('Archived'),
      { type: 'spool.retire', id: 'Archived' },
      spool('Empty', { remainingMg: 0 }),
      job('Ahead', { weightMg: 1_950 * G }),
      fileJob('J'),
    );

  it.each<[Principal, CommandInput | InternalCommand]>([
    [SPOOLMAN, { type: 'spoolman.addSpool', filament: 'F-0001', totalMg: 500 * G }],
    [SPOOLMAN, { type: 'spoolman.updateSpool', id: 'Archived', archived: false }],
    [SPOOLMAN, { type: 'spoolman.updateSpool', id: 'Empty', remainingMg: 500 * G }],
    [SPOOLMAN, { type: 'spoolman.updateSpool', id: 'Shelf', filament: 'F-0001' }],
    [SPOOLMAN, { type: 'spoolman.updateFilament', id: 'F-0002', material: 'PLA' }],
    [OF_MANUAL, { type: 'spoolman.use', id: 'Empty', mg: -500 * G }],
    [V1_CLIENT, spool('New')],
    [viaV1(OWNER), spool('New')],
    [V1_CLIENT, { type: 'job.cancel', id: 'Ahead' }],
  ])('is not supplied by %o with %o', (client, command) => {
    const fixture = short();
    expect(fixture.as(client).refusal(command)).toEqual(WOULD_START);
    expect(starts(fixture)).toBe(false);
    // While the printer waits for a person anyway, it is only bookkeeping.
    fixture.do({ type: 'dispatch.pause', paused: true }).as(client).do(command);
    expect(starts(fixture.as(OWNER).do({ type: 'dispatch.pause', paused: false }))).toBe(true);
  });

  it('can be added if the job would not start anyway', () => {
    for (const edit of [
      { type: 'job.hold', id: 'J', held: true },
      { type: 'job.edit', id: 'J', tags: ['enclosed'] },
    ] as CommandInput[])
      expect(short().do(edit).as(V1_CLIENT).refusal(spool('New'))).toBe('accepted');
  });
});

describe.each([V1_CLIENT, viaV1(OWNER)])('/api/v1 as $kind', (client) => {
  const start = { type: 'job.start', id: 'V', anyway: true } as const;
  const queued = (fixture: ShopFixture) =>
    fixture.as(client).do(job('V', { printer: 'Manual', spool: 'S1' }));

  it('cannot take a spool from a connected printer', () => {
    expect(queued(shop()).refusal(start)).toEqual(IN_P1);
  });

  it('cannot print from a spool that a connected printer is using', () => {
    const fixture = shop().do(fileJob('J'));
    expect(starts(fixture)).toBe(true);
    expect(queued(fixture).refusal(start)).toEqual(IN_P1);
  });

  describe('does not hold up a connected printer', () => {
    const large = (id: string, spool: string) => job(id, { printer: 'Manual', spool, weightMg: 950 * G });

    it('with a job for the spool that the printer holds', () => {
      const fixture = shop().as(client).do(large('V', 'S1'));
      expect(starts(fixture.as(OWNER).do(fileJob('J')))).toBe(true);
    });

    it('with a job for a spool that is loaded later', () => {
      const fixture = shop().do(spool('New')).as(client).do(large('V', 'New'));
      expect(fixture.spool('New').reservedMg).toBe(950 * G);
      fixture.as(OWNER).do({ type: 'spool.link', id: 'New', printer: 'P1' }, fileJob('J'));
      expect(starts(fixture)).toBe(true);
    });

    it('with a job for the spool of a printer that is connected later', () => {
      const fixture = shop().do(printer('Later'), spool('New'));
      fixture.do({ type: 'spool.move', id: 'New', printer: 'Later' }).as(client).do(large('V', 'New'));
      expect(fixture.as().do(connect('Later')).spool('New').reservedMg).toBe(0);
    });

    it('and can cancel such a job while the printer has work', () => {
      const fixture = shop().as(client).do(large('V', 'S1'));
      fixture.as(OWNER).do(fileJob('J')).as(client).do({ type: 'job.cancel', id: 'V' });
      expect(fixture.spool('S1').reservedMg).toBe(0);
    });

    it('but is still told what its own jobs leave on the spool', () => {
      expect(shop().as(client).do(large('V', 'S1')).refusal(large('W', 'S1'))).toEqual({
        code: 'insufficientFilament',
        params: { spool: 'S1', availableMg: 50 * G, requiredMg: 950 * G },
      });
    });
  });

  it('keeps its records beside a printer that waits for work', () => {
    const fixture = shop().do(fileJob('J')).as(client);
    fixture.do(spool('New'), job('V', { printer: 'Manual', spool: 'New' }), start, {
      type: 'job.finish',
      id: 'V',
    });
    fixture.do(job('W', { printer: 'P1', spool: 'S1' }), { type: 'job.cancel', id: 'W' });
    expect(starts(fixture)).toBe(true);
  });
});

describe.each([OF_P1, OF_MANUAL])("a printer's token (%o)", (client) => {
  it.each<CommandInput | InternalCommand>([
    onPla({ material: 'ABS' }),
    onS1({ remainingMg: G }),
    onS1({ location: 'Gate 1', filament: 'F-0002' }),
    { type: 'spoolman.updateSpool', id: 'Shelf', archived: true },
    { type: 'spoolman.addSpool', filament: 'F-0001' },
    { type: 'spoolman.addFilament', material: 'PLA', colour: 'Red' },
    { type: 'spoolman.addVendor', name: 'New' },
    { type: 'spoolman.updateVendor', vendor: 1, name: 'New' },
    { type: 'spoolman.deleteVendor', vendor: 1 },
    { type: 'spoolman.renameLocation', from: 'A', to: 'B' },
    { type: 'spoolman.replaceFields', entity: 'spool', fields: [] },
    { type: 'spoolman.saveSetting', key: 'currency', value: null },
    { type: 'spoolman.deleteField', entity: 'spool', key: 'tag' },
    { type: 'spoolman.deleteFilament', id: 'F-0002' },
  ])('cannot send %o', (command) => {
    expect(shop().as(client).refusal(command)).toMatchObject({ code: 'printerToken' });
  });

  it('sets locations and extra fields, which leaves the spool loaded and usable', () => {
    const extra = [{ key: 'tag', value: '"a"' }];
    const fixture = shop().do(fileJob('J')).as(client);
    fixture.do({ type: 'spoolman.saveField', field: TAG_FIELD }, onS1({ location: 'Gate 1', extra }));
    expect(fixture.spool('S1')).toMatchObject({
      printer: 'P1',
      spoolman: { extra, location: { name: 'Gate 1' } },
    });
    expect(starts(fixture)).toBe(true);
  });

  it('cannot refill a spool in a connected printer', () => {
    const fixture = shop().do(weigh('S1', 50));
    fixture.as(client).try({ type: 'spoolman.use', id: 'S1', mg: -500 * G });
    expect(fixture.spool('S1').remainingMg).toBe(50 * G);
  });
});

it("confines an integration's token to the commands of its API, also in a batch", () => {
  const move = { type: 'spool.move', id: 'Shelf', printer: 'P1', slot: 2 } as const;
  const fixture = shop().as(SPOOLMAN);
  expect(fixture.refusal(move)).toMatchObject({ code: 'forbidden' });
  expect(fixture.refusal({ type: 'batch', commands: [move] })).toMatchObject({
    params: { refusal: { code: 'forbidden' } },
  });
  fixture.as(SLICER).do(fileJob('J'));
  expect(fixture.refusal({ type: 'job.edit', id: 'J', copies: 2 })).toMatchObject({ code: 'forbidden' });
  expect(starts(fixture)).toBe(true);
});

it('gives a spool nothing back for a report that names another', () => {
  const fixture = shop().do(weigh('S1', 150));
  const usage = [{ tool: 0, slot: 1, spool: 'S1', usedMg: 100 * G, source: 'measured' as const }];
  const reading = { usage, duration: null, skippedParts: 0 };
  fixture.do(
    { type: 'printer.pastRun', printer: 'P1', file: 'own.gcode', outcome: 'done', reading },
    fileJob('J'),
  );
  expect(starts(fixture)).toBe(false);
  fixture.as(OF_P1).do({ type: 'spoolman.use', id: 'Shelf', mg: 100 * G, isLength: true });
  expect([fixture.spool('S1').remainingMg, starts(fixture)]).toEqual([50 * G, false]);
});
