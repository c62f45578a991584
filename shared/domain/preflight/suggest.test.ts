import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import { type JobSuggestions, waitingJobs } from './suggest.ts';
import { waitingJob } from '../testing/waiting-job.ts';
import { commandLogs } from '../testing/commands.ts';
import { job, ShopFixture, printer, spool } from '../testing/shop-fixture.ts';

const G = 1_000;
const suggest = (fixture: ShopFixture, id: string) => waitingJob(fixture, fixture.job(id));
const printers = ({ places }: JobSuggestions) => places.map((place) => place.printer);
const codes = ({ reasons }: JobSuggestions) => reasons.map(({ code }) => code);

describe('suggestions for a job', () => {
  it('prefer printers with the filament loaded, then the longest idle', () => {
    const fixture = new ShopFixture().do(
      printer('P1'),
      printer('P2'),
      printer('P3'),
      spool('S1'),
      spool('S2'),
      spool('S3'),
    );
    fixture.do({ type: 'spool.move', id: 'S2', printer: 'P3', slot: 1 });
    fixture.do(
      job('X'),
      { type: 'job.start', id: 'X', printer: 'P1', spool: 'S1' },
      { type: 'job.finish', id: 'X' },
    );
    fixture.do({ type: 'printer.clear', id: 'P1' }, { type: 'spool.move', id: 'S1', location: 'Shelf' });
    fixture.do(job('A'));
    expect(suggest(fixture, 'A')).toMatchObject({
      job: 'A',
      held: false,
      reasons: [],
      places: [
        { printer: 'P3', spool: 'S2', changes: 0, obstacles: [] },
        { printer: 'P2', spool: 'S1', changes: 1, obstacles: [] },
        { printer: 'P1', spool: 'S1', changes: 1, obstacles: [] },
      ],
    });
  });

  it('prefer the printer that has the preferred colour loaded', () => {
    const fixture = new ShopFixture();
    for (const id of ['Black', 'Red'])
      fixture.do(printer(id), spool(id, {}, { colour: id }), { type: 'spool.move', id, printer: id });
    fixture.do(
      job('A', { materials: [{ material: 'PLA', colour: 'Red', colourRequired: false, weightMg: 100 * G }] }),
    );
    expect(printers(suggest(fixture, 'A'))).toEqual(['Red', 'Black']);
  });

  it('load a second spool rather than print two colours from one', () => {
    const materials = ['White', 'Black'].map((colour) => ({
      material: 'PLA',
      colour,
      colourRequired: false,
      weightMg: 50 * G,
    }));
    const fixture = new ShopFixture().do(
      printer('P1', { slots: 2 }),
      spool('B'),
      spool('W', {}, { colour: 'White' }),
    );
    fixture.do({ type: 'spool.move', id: 'B', printer: 'P1' }, job('A', { materials }));
    expect(suggest(fixture, 'A').places).toMatchObject([
      { spools: [{ spool: 'W' }, { spool: 'B' }], changes: 1 },
    ]);
  });

  it('prefer the emptiest spool that has enough', () => {
    const fixture = new ShopFixture().do(
      printer('P1'),
      spool('S1'),
      spool('S2', { remainingMg: 99 * G }),
      spool('S3', { remainingMg: 150 * G }),
    );
    expect(suggest(fixture.do(job('A')), 'A').places[0]).toMatchObject({ spool: 'S3', changes: 1 });
  });

  it('report an uncleared plate, a busy printer or maintenance', () => {
    const fixture = new ShopFixture().do(
      printer('P1'),
      printer('P2'),
      printer('P3'),
      spool('S1'),
      job('X', { copies: 2 }),
      job('A'),
    );
    fixture.do(
      { type: 'job.start', id: 'X', printer: 'P1', spool: 'S1' },
      { type: 'printer.maintain', id: 'P2', on: true },
    );
    fixture.do(
      spool('S2'),
      { type: 'job.start', id: 'X', printer: 'P3', spool: 'S2' },
      { type: 'job.finish', id: 'X', print: 'P-0002' },
    );
    const waiting = suggest(fixture, 'A');
    expect(printers(waiting)[0]).toBe('P3');
    expect(codes(waiting)).toEqual(['plate']);
    expect(
      new Map(waiting.places.map((place) => [place.printer, place.obstacles.map(({ code }) => code)])),
    ).toEqual(
      new Map([
        ['P3', ['plate']],
        ['P1', ['busy']],
        ['P2', ['maintenance']],
      ]),
    );
  });

  it('report the mismatches of the closest printer if none fits', () => {
    const fixture = new ShopFixture().do(
      printer('P1', { nozzlesUm: [400], tags: [] }),
      printer('P2', { nozzlesUm: [400], tags: ['dry'] }),
      spool('S1'),
      job('A', { nozzleUm: 600, tags: ['dry'] }),
    );
    expect(suggest(fixture, 'A')).toMatchObject({ places: [], reasons: [{ code: 'nozzle', wantsUm: 600 }] });
    expect(codes(suggest(new ShopFixture().do(spool('S1'), job('A')), 'A'))).toEqual(['noPrinter']);
  });

  it('names a wrong model only if the job is assigned to that printer', () => {
    const shop = new ShopFixture().do(
      { type: 'printer.create', id: 'P1', maker: 'Bambu Lab', model: 'X1C' },
      { type: 'printer.create', id: 'P2', maker: 'Prusa', model: 'MK4S' },
      spool('S1'),
      job('A', { printerModel: 'K1' }),
      job('B', { printerModel: 'K1', printer: 'P2' }),
    );
    expect(suggest(shop, 'A')).toMatchObject({ reasons: [{ code: 'model', has: null }] });
    expect(suggest(shop, 'B')).toMatchObject({ reasons: [{ code: 'model', has: 'MK4S' }] });
  });

  it('report the shortfall, or what is left on the assigned spool', () => {
    const fixture = new ShopFixture().do(
      printer('P1'),
      spool('S1'),
      job('A', { weightMg: 230 * G, copies: 2 }),
      job('B', { spool: 'S1' }),
    );
    fixture.do({ type: 'spool.weigh', id: 'S1', remainingMg: 90 * G });
    expect(suggest(fixture, 'A').reasons).toEqual([
      { code: 'shortfall', material: 'PLA', colour: null, shortMg: 460 * G },
    ]);
    expect(suggest(fixture, 'B').reasons).toEqual([
      { code: 'grams', spool: 'S1', wantsMg: 100 * G, freeMg: 90 * G },
    ]);
  });

  it('give no other reason if the job is on hold', () => {
    const fixture = new ShopFixture().do(printer('P1'), spool('S1'), job('A'), {
      type: 'job.hold',
      id: 'A',
      held: true,
    });
    expect(suggest(fixture, 'A')).toMatchObject({ held: true, reasons: [] });
  });
});

it('the search for only the best printer finds the first of all places', async () => {
  await fc.assert(
    fc.property(commandLogs, (log) => {
      const fixture = new ShopFixture();
      for (const command of log) fixture.try(command);
      const firsts = [...waitingJobs(fixture)].map((entry) => ({
        ...entry,
        places: entry.places.slice(0, 1),
      }));
      expect([...waitingJobs(fixture, undefined, { isBestOnly: true })]).toEqual(firsts);
    }),
    { numRuns: fuzzRuns(300, 60) },
  );
});
