import { beforeEach, describe, expect, it } from 'vitest';
import { viaV1 } from '../access/permissions.ts';
import type { FileMetadata } from '../files/schema.ts';
import { clearPlate, fileJob, reportsOf } from '../testing/connected.ts';
import { automaticShop, dispatch } from '../testing/dispatch.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { ADMIN, OPERATOR, PEOPLE } from '../testing/people.ts';
import { printer, type ShopFixture } from '../testing/shop-fixture.ts';
import { ejectionObstacle, planEjection } from './rules.ts';
import { type KnownCommands, Snippet } from './schema.ts';

let shop: ShopFixture;
const report = () => reportsOf(shop, 'P1');
const set = (fields: object) => ({ type: 'printer.edit', id: 'P1', ...fields }) as const;
const mark = (name: string, ejects = true) => ({ type: 'file.edit', id: fileId(name), ejects }) as const;
const lastPrint = () => [...shop.prints.values()].at(-1);
const ejection = () => lastPrint()?.attempt?.ejection;
const starts = (job = 'low') => shop.try(dispatch(shop, job)).ok;
const observe = (lists: object) =>
  ({
    type: 'printer.observe',
    seen: [],
    lost: [],
    at: shop.now,
    observedBy: { workstation: 'a', uptimeMs: 0 },
    ...lists,
  }) as const;
const SKIPPED = {
  usage: [{ tool: 0, slot: 1, spool: 'S1', usedMg: 500, source: 'measured' } as const],
  duration: null,
  skippedParts: 1,
};

function addJob(name: string, heightMm: number | null, metadata: Partial<FileMetadata> = {}) {
  const filaments = [{ tool: 0, material: 'PLA', colourHex: '#000000', weightMg: 1_000, lengthMm: 335 }];
  const plates = [plate({ filaments, objectCount: 2, scan: { heightMm, repeats: 1 } })];
  shop.do(file(name, { plates, ...metadata }), fileJob(name, { fileId: fileId(name), copies: 20 }));
}
function begin(job = 'low') {
  shop.do(dispatch(shop, job)).do(report().advance('starting')).do(report().advance('printing'));
}
function print(job = 'low', outcome: 'done' | 'failed' | 'cancelled' = 'done') {
  begin(job);
  shop.do(report().end(outcome), { type: 'job.hold', id: job, held: false });
}

beforeEach(() => {
  shop = automaticShop('P1').do(
    set({
      selfClearing: true,
      clears: 'plate',
      maxEjectHeightMm: 50,
      maxCycles: 3,
      ejectSnippet: 'G1 Z{max_layer_z + 5}',
    }),
  );
  addJob('low', 12.4);
  addJob('tall', 50.1);
  addJob('flat', null);
});

describe('a print that ejects its part', () => {
  it('permits one more start, until the cycle limit, which a person resets', () => {
    for (let n = 0; n < 3; n++) print();
    expect(shop.printer('P1')).toMatchObject({ state: 'ready', cycles: 3 });
    print();
    expect(ejection()).toMatchObject({ source: null, obstacle: 'cycleLimit', cleared: false });
    expect(starts()).toBe(false);
    shop.do(clearPlate(shop, 'P1'));
    print();
    expect(shop.printer('P1')).toMatchObject({ state: 'ready', cycles: 1 });
  });

  it('keeps the text that it started with, and drops it at the end', () => {
    begin();
    shop.do(set({ ejectSnippet: 'M400' }), report().assign('node-2'));
    expect(ejection()?.addedText).toContain('\nG1 Z17.4\n');
    shop.do(report().end('done'));
    expect(ejection()).toMatchObject({ source: 'snippet', addedText: '', obstacle: null, cleared: true });
  });

  it('gives a lease, which lapses', () => {
    print();
    shop.advance(61_000);
    expect(starts()).toBe(false);
  });

  it('clears the plate of a printer without automatic dispatch, and permits no start', () => {
    shop.do(set({ autoDispatch: false }), { type: 'job.start', id: 'low', printer: 'P1' });
    shop.do(report().advance('starting')).do(report().end('done'), set({ autoDispatch: true }));
    expect([shop.printer('P1').state, starts()]).toEqual(['ready', false]);
  });

  it('recovers from a gap if it is seen running again, but not from a restart in that gap', () => {
    for (const hasRestarted of [false, true]) {
      begin();
      shop.advance(3_600_000).do(observe({ lost: ['P1'] }));
      if (hasRestarted) shop.do({ type: 'printer.restarted', printer: 'P1' });
      shop.do(observe({ ejecting: [lastPrint()?.id] }), report().end('done'));
      expect(ejection()?.cleared).toBe(!hasRestarted);
    }
  });

  it.each<[string, () => unknown]>([
    ['a failure', () => shop.do(report().end('failed'))],
    ['a cancellation', () => shop.do(report().end('cancelled'))],
    ['a skipped object', () => shop.do(report().end('done', { reading: SKIPPED }))],
    ['a request to stop', () => shop.do({ type: 'job.stop', id: 'low' }, report().end('done'))],
    ['a recorded gap', () => shop.do(observe({ lost: ['P1'] }), report().end('done'))],
    ['an outage', () => shop.advance(61_000).do(report().end('done'))],
    [
      'an outside run before its ending',
      () => shop.do(report().run(true), report().run(false), report().end('done')),
    ],
    ['an outside run after it', () => shop.do(report().end('done'), report().run(true), report().run(false))],
    ['a late result', () => shop.do(report().advance('unknown')).do(report().end('done'))],
    ["a person's answer", () => shop.do(report().advance('unknown'), { type: 'job.finish', id: 'low' })],
    ['opting out in mid-print', () => shop.do(set({ selfClearing: false }), report().end('done'))],
    ['opting out afterwards', () => shop.do(report().end('done'), set({ selfClearing: false }))],
    ['a lower limit in mid-print', () => shop.do(set({ maxEjectHeightMm: 10 }), report().end('done'))],
    ['a lower limit afterwards', () => shop.do(report().end('done'), set({ maxEjectHeightMm: 10 }))],
    [
      'rejecting the plate',
      () => shop.do(report().end('done'), { type: 'job.reject', id: 'low', reason: 'Loose' }),
    ],
    [
      'a skip that is learnt late',
      () =>
        shop.do(report().end('done'), {
          type: 'print.meter',
          print: 'P-0001',
          reading: SKIPPED,
          generation: shop.printer('P1').connection?.generation ?? 0,
        }),
    ],
  ])('needs a person after %s', (_, end) => {
    begin();
    end();
    shop.do({ type: 'job.hold', id: 'low', held: false });
    expect(starts()).toBe(false);
    shop.do(clearPlate(shop, 'P1'));
    expect(starts()).toBe(true);
  });

  it('stops at a cycle limit that is lowered afterwards, but not at one that is only reached', () => {
    for (let n = 0; n < 2; n++) print();
    shop.do(set({ maxCycles: 2 }));
    expect(shop.printer('P1').connection?.confirmation).toMatchObject({ byEjection: true });
    shop.do(set({ maxCycles: 1 }));
    expect(starts()).toBe(false);
  });

  it.each([
    ['the printer opts out', set({ selfClearing: false }), false],
    ['the snippet is corrected', set({ ejectSnippet: 'M400' }), false],
    ['the part becomes too tall', set({ maxEjectHeightMm: 10 }), false],
    ['its file turns out to eject by itself', mark('low'), false],
    ['nothing that concerns it changes', set({ maxCycles: 9, name: 'Lefty' }), true],
  ])('is sent with its snippet only if that is still wanted when %s', (_, change, isStarted) => {
    shop.do(dispatch(shop, 'low'), change);
    expect(shop.try(report().advance('starting')).ok).toBe(isStarted);
  });

  it('goes on after one bad part', () => {
    print();
    shop.do({ type: 'job.reject', id: 'low', parts: 1, reason: 'Scratched' });
    expect(starts()).toBe(true);
  });
});

describe('a print without ejection', () => {
  it.each([
    ['tall', 'tooTall'],
    ['flat', 'heightUnknown'],
  ])('of %s gets no snippet, and does not count when the settings change', (job, obstacle) => {
    begin(job);
    expect(ejection()).toEqual({ source: null, addedText: '', obstacle, cleared: false });
    shop.do(set({ maxEjectHeightMm: null }), mark(job), report().end('done'));
    expect(starts()).toBe(false);
  });
});

describe('a marked file', () => {
  it('counts, and gets no snippet', () => {
    shop.do(mark('low'));
    begin();
    expect(ejection()).toMatchObject({ source: 'file', addedText: '' });
    shop.do(report().end('done'));
    expect(starts()).toBe(true);
  });

  it('no longer counts once its mark is removed', () => {
    shop.do(mark('low'));
    print();
    shop.do(mark('low', false));
    expect(starts()).toBe(false);
  });

  it('confirms nothing on a printer that has not opted in, even if it does so in mid-print', () => {
    shop.do(mark('low'), set({ selfClearing: false }));
    begin();
    shop.do(set({ selfClearing: true }), report().end('done'));
    expect(starts()).toBe(false);
  });

  it.each(['tall', 'flat'])('that is %s starts only if a person insists', (id) => {
    shop.do(mark(id));
    expect(starts(id)).toBe(false);
    const start = { type: 'job.start', id, printer: 'P1' } as const;
    expect(shop.refusal(start)).toMatchObject({ params: { reasons: [{ code: 'ejectHeight' }] } });
    shop
      .do({ ...start, anyway: true })
      .do(report().advance('starting'))
      .do(report().end('done'));
    expect(starts()).toBe(false);
  });
});

describe('a stack of plates', () => {
  const refill = (plates?: number) => ({ type: 'printer.refill', id: 'P1', plates }) as const;
  const left = () => shop.printer('P1').platesLeft;

  it('is empty until it is refilled, and is counted down by failed and outside prints too', () => {
    shop.do(set({ stackSize: 3 }));
    expect(left()).toBe(0);
    expect(shop.refusal(refill(4))).toMatchObject({ code: 'stackTooSmall' });
    shop.do(refill());
    print('low', 'failed');
    shop.do(report().run(true), report().run(false)).do(clearPlate(shop, 'P1'));
    print();
    print();
    expect([left(), ejection()?.obstacle, ejection()?.source]).toEqual([0, 'stackEmpty', null]);
    shop.do(refill());
    expect(starts()).toBe(false);
  });

  it('is not trusted after a time without printer control, as when a backup is restored', () => {
    shop.do(set({ stackSize: 3 }), refill());
    for (const printerControl of [false, true]) shop.do({ type: 'settings.edit', printerControl });
    shop.do(clearPlate(shop, 'P1'));
    print();
    expect([ejection()?.obstacle, starts()]).toEqual(['stackEmpty', false]);
  });

  it('loses no plate to a print that does not start or does not eject, and shrinks with its size', () => {
    shop.do(set({ stackSize: 3 }), refill());
    print('tall');
    shop.do(clearPlate(shop, 'P1')).do(dispatch(shop, 'low')).do(report().release());
    expect(left()).toBe(3);
    shop.do(set({ stackSize: 2 }));
    expect(left()).toBe(2);
  });
});

describe('the snippet', () => {
  it('is for admins, however it is changed', () => {
    const forbidden = { code: 'forbidden', params: { permission: 'settings.manage' } };
    shop.do(...PEOPLE, set({ ejectSnippet: 'M400' }));
    const undo = { type: 'activity.undo', id: String(shop.archive.activity.length) } as const;
    const create = printer('P3', { ejectSnippet: 'G1 Y0' });
    for (const command of [set({ ejectSnippet: 'G1 Y0' }), set({ ejectSnippet: '' }), create, undo])
      expect(shop.as(OPERATOR).refusal(command)).toEqual(forbidden);
    expect(shop.as(viaV1(ADMIN)).refusal(create)).toEqual(forbidden);
    shop.as(OPERATOR).do(set({ ejectSnippet: 'M400', maxCycles: 5 }));
    shop.as(ADMIN).do(undo, create);
  });

  it.each(['; nothing', 'G28\n; EXECUTABLE_BLOCK_END', 'G28\0'])('cannot be %j', (text) =>
    expect(Snippet.safeParse(text).success).toBe(false),
  );

  it('is refused if it could never run safely, and only gives an obstacle if it was stored before', () => {
    expect(shop.refusal(set({ ejectSnippet: 'G28\nG1 Y0' }))).toEqual({
      code: 'badSnippet',
      params: { problem: 'homesOverPart', text: 'G28' },
    });
    const stored = { ...shop.printer('P1'), ejectSnippet: Snippet.parse('G28\nG1 Y0') };
    const file = shop.files.get(fileId('low'));
    expect(planEjection(stored, { file, plate: file?.plates[0] })).toMatchObject({
      addedText: '',
      obstacle: 'homesOverPart',
    });
  });

  it.each([
    ['low', 'G1 Z{max_layer_z - 20}', 'belowBed'],
    ['low', 'G1 Z{max_layer_z / 0}', 'noNumber'],
    ['flat', '{if max_layer_z > 9}G1 Z5{else}G1 Z1{endif}', 'heightUnknown'],
  ])('is not sent for %s if it is %s', (job, ejectSnippet, obstacle) => {
    shop.do(set({ ejectSnippet, maxEjectHeightMm: null }));
    print(job);
    expect([ejection(), starts()]).toEqual([
      { source: null, addedText: '', obstacle, cleared: false },
      false,
    ]);
  });

  it('runs with the heaters off, and leaves none on', () => {
    shop.do(set({ ejectSnippet: 'M191 S30\nM190 R25\nG0 Y0', clears: 'plate' }));
    begin();
    expect(ejection()?.addedText).toBe(
      'M104 S0\nM140 S0\nM191 S30\nM190 R25\nG0 Y0\nM400\nG90\nM104 S0\nM140 S0\nM141 S0',
    );
  });

  it("is judged by the printer's macros, which its print keeps until it ends", () => {
    const generation = shop.printer('P1').connection?.generation ?? 0;
    const list = (commands: KnownCommands) =>
      ({ type: 'printer.commands', printer: 'P1', generation, commands }) as const;
    shop.do(set({ ejectSnippet: 'EJECT', clears: 'plate' }), list({ G1: null, EJECT: ['moveXY'] }));
    begin();
    expect(ejection()?.macros).toEqual({ EJECT: ['moveXY'] });
    shop.do(report().end('done'));
    expect(ejection()?.macros).toBeUndefined();
    shop.do(dispatch(shop, 'low'), list({ G1: null, EJECT: ['homeZ', 'moveXY'] }));
    expect(shop.try(report().advance('starting')).ok).toBe(false);
  });

  it('goes into plain G-code if the file is a UFP', () => {
    addJob('packed', 5, { format: 'ufp' });
    begin('packed');
    expect(lastPrint()?.attempt).toMatchObject({
      fileName: expect.stringMatching(/\.gcode$/) as string,
      ejection: { source: 'snippet' },
    });
  });

  it('may have any comment, and is stored with plain line endings', () => {
    expect(Snippet.parse('M400 ; {wait}\r\n\tG28\r\n')).toBe('M400 ; {wait}\n\tG28');
  });
});

describe('what a person says that the ejection clears', () => {
  const objects = [{ x: [150, 170], y: [20, 40], heightMm: 10 } as const];
  const LEFT = set({ clears: 'area', clearsToXMm: 100 });
  const obstacle = () => shop.prints.get('P-0001')?.attempt?.ejection?.obstacle;
  beforeEach(() => {
    const filaments = [{ tool: 0, material: 'PLA', colourHex: '#000000', weightMg: 1_000, lengthMm: 335 }];
    addJob('right', 10, { plates: [plate({ filaments, scan: { heightMm: 10, repeats: 1, objects } })] });
  });

  it('is refused if it is an area that ends before it begins', () => {
    const backwards = set({ clears: 'area', clearsFromYMm: 200, clearsToYMm: 20 });
    expect(shop.refusal(backwards)).toEqual({ code: 'emptyArea', params: { axis: 'Y' } });
  });

  it('also applies to the print that is running', () => {
    begin('right');
    shop.do(LEFT).do(report().end('done'));
    expect([obstacle(), shop.printer('P1').state]).toEqual(['outOfReach', 'plate']);
  });

  it('limits a slice with the end code of a marked profile, but not a file that a person has marked', () => {
    shop.do(LEFT, mark('right'));
    const marked = shop.files.get(fileId('right')) ?? expect.unreachable();
    const verdicts = [false, true].map((inheritsEjection) =>
      ejectionObstacle(shop.printer('P1'), {
        file: { ...marked, inheritsEjection },
        plate: marked.plates[0],
      }),
    );
    expect(verdicts).toEqual([null, 'outOfReach']);
  });
});
