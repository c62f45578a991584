import { describe, expect, it, onTestFinished } from 'vitest';
import { apply } from '#shared/domain/apply.ts';
import { CommandSchema } from '#shared/domain/commands.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { Activity } from '#shared/domain/model.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import {
  formatActivity,
  formatActionParts,
  formatAction,
  formatOwnAction,
  formatOwnUndo,
  formatActor,
} from './format-activity.ts';
import { job, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { WALKTHROUGH_LOG } from '#shared/domain/testing/walkthrough.ts';
import { formatFieldChanges } from './format-changes.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { token, user } from '#shared/domain/testing/people.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '#shared/domain/testing/connected.ts';

/** Returns the activities that the state machine records for these commands. */
function activitiesFor(commands: readonly CommandInput[]): readonly Activity[] {
  const tables = new Tables();
  commands.forEach((command, at) => {
    const actor = { operator: 'Ada', workstation: 'Office' };
    const meta = { at: at * 60_000, index: at + 1, actor };
    const { answer, changes, appends } = apply(tables, CommandSchema.parse(command), meta);
    expect(answer).toMatchObject({ ok: true });
    tables.commit(changes, appends);
  });
  const { activity } = tables.archive;
  return Array.from({ length: activity.length }, (_, at) => activity.at(at)!);
}

const product = { maker: 'Prusament', material: 'PLA', colour: 'Red', reorderBelowMg: 500_000 };
const shop: readonly CommandInput[] = [
  { type: 'filament.create', id: 'F-1', ...product },
  { type: 'spool.create', id: 'S-1', filament: { id: 'F-1' }, totalMg: 1_000_000, remainingMg: 412_000 },
  { type: 'printer.create', id: 'P-1', maker: 'Prusa', model: 'XL', slots: 2 },
];

const CASES: readonly (readonly [CommandInput, string])[] = [
  ...shop.map((command, at): [CommandInput, string] => [
    command,
    ['added filament F-1', 'added spool S-1', 'added printer P-1'][at]!,
  ]),
  [
    { type: 'spool.create', filament: { id: 'F-1' }, totalMg: 1_000_000, remainingMg: 1_000_000, count: 3 },
    'added 3 spools of S-0001',
  ],
  [
    { type: 'filament.edit', id: 'F-1', priceCents: 2_490, nozzleC: 215 },
    'edited filament F-1: price set to 24.90, nozzle temperature set to 215 °C',
  ],
  [{ type: 'spool.edit', id: 'S-1', note: 'dry' }, 'edited spool S-1: note set to dry'],
  [{ type: 'spool.weigh', id: 'S-1', remainingMg: 398_000 }, 'weighed spool S-1: 412 g → 398 g'],
  [
    { type: 'spool.weigh', id: 'S-1', remainingMg: 397_500, note: 'dried' },
    'weighed spool S-1: 398 g → 397.5 g (dried)',
  ],
  [{ type: 'spool.move', id: 'S-1', printer: 'P-1', slot: 1 }, 'loaded spool S-1 into P-1, slot 1'],
  [{ type: 'spool.move', id: 'S-1', printer: 'P-1', slot: 2 }, 'moved spool S-1 to slot 2'],
  [{ type: 'spool.move', id: 'S-1', location: 'Shelf B' }, 'unloaded spool S-1 from P-1 to Shelf B'],
  [{ type: 'spool.move', id: 'S-1', location: 'Shelf C' }, 'moved spool S-1 to Shelf C'],
  [
    { type: 'printer.edit', id: 'P-1', nozzlesUm: [400, 600], tags: ['a'] },
    'edited printer P-1: nozzles set to 0.4, 0.6 mm, tags set to a',
  ],
  [{ type: 'printer.maintain', id: 'P-1', on: true }, 'started maintenance on P-1'],
  [{ type: 'printer.maintain', id: 'P-1', on: false }, 'ended maintenance on P-1'],
  [
    { type: 'job.create', id: 'J-1', file: 'a.gcode', weightMg: 10_000, material: 'PLA', copies: 2 },
    'added job a.gcode',
  ],
  [
    { type: 'job.create', id: 'J-2', file: 'b.gcode', weightMg: 10_000, material: 'PLA' },
    'added job b.gcode',
  ],
  [{ type: 'job.edit', id: 'J-1', estimateSeconds: 7_500 }, 'edited job J-1: print time set to 2 h 05 min'],
  [{ type: 'job.move', id: 'J-2', before: 'J-1' }, 'moved job J-2'],
  [{ type: 'job.hold', id: 'J-2', held: true }, 'put job J-2 on hold'],
  [{ type: 'job.hold', id: 'J-2', held: false }, 'resumed job J-2'],
  [{ type: 'job.start', id: 'J-1', printer: 'P-1', spool: 'S-1' }, 'started job J-1 on P-1 with S-1'],
  [
    { type: 'job.changeSpool', id: 'J-1', spool: 'S-0001', usedMg: 3_000 },
    'swapped spool S-1 for S-0001 on P-1 mid-print',
  ],
  [{ type: 'job.fail', id: 'J-1', usedMg: 2_000 }, 'recorded a failed print of job J-1 on P-1: 5 g used'],
  [{ type: 'printer.clear', id: 'P-1' }, 'cleared the plate on P-1'],
  [{ type: 'job.start', id: 'J-1', printer: 'P-1', spool: 'S-1' }, 'started job J-1 on P-1 with S-1'],
  [{ type: 'job.finish', id: 'J-1' }, 'finished job J-1 on P-1: 10 g used'],
  [{ type: 'activity.undo', id: '27' }, 'undid entry 27: job J-1: status changed from Queued to Printing'],
  [{ type: 'activity.undo', id: '28' }, 'undid entry 28: job J-1: status changed from Printing to Queued'],
  [{ type: 'job.reject', id: 'J-1', reason: 'Warped' }, 'rejected 1 part of job J-1 (Warped)'],
  [{ type: 'job.cancel', id: 'J-1' }, 'cancelled job J-1'],
  [{ type: 'job.repeat', job: 'J-1' }, 'queued a.gcode again'],
  [{ type: 'activity.undo', id: '6' }, 'undid entry 6: spool S-1: note removed'],
  [{ type: 'spool.retire', id: 'S-0003' }, 'retired spool S-0003'],
  [{ type: 'spool.restore', id: 'S-0003' }, 'restored spool S-0003'],
  [job('J-8', { approval: 'pending' }), 'added job J-8.gcode'],
  [{ type: 'job.approve', id: 'J-8' }, 'approved job J-8'],
  [job('J-9', { approval: 'pending' }), 'added job J-9.gcode'],
  [{ type: 'job.decline', id: 'J-9', reason: 'too big' }, 'declined job J-9 (too big)'],
  [{ type: 'task.create', id: 'M', printer: 'P-1', name: 'Oil' }, 'added maintenance task “Oil (P-1)”'],
  [
    { type: 'task.edit', id: 'M', everyDays: 7 },
    'edited maintenance task “Oil (P-1)”: interval in days set to 7',
  ],
  [{ type: 'task.complete', id: 'M', note: 'Dry' }, 'completed maintenance task “Oil (P-1)”: Dry'],
  [{ type: 'task.retire', id: 'M' }, 'removed maintenance task “Oil (P-1)”'],
  [{ type: 'task.restore', id: 'M' }, 'restored maintenance task “Oil (P-1)”'],
];

const ALL = activitiesFor(CASES.map(([command]) => command));
const german = createTranslator({ language: 'de', locale: 'de' });

describe('formatActivity', () => {
  it('tells a change of materials once, as a list only if there are several', () => {
    const pla = { material: 'PLA', weightMg: 80_000 };
    const petg = { material: 'PETG', colour: '#ff0000', colourRequired: false, weightMg: 20_000 };
    const [, ...edits] = activitiesFor([
      { type: 'job.create', id: 'J-1', file: 'a.gcode', ...pla, weightMg: 70_000 },
      { type: 'job.edit', id: 'J-1', materials: [pla] },
      { type: 'job.edit', id: 'J-1', materials: [pla, petg] },
    ]);
    expect(edits.map((edit) => formatAction(ENGLISH, edit))).toEqual([
      'edited job J-1: filament needed changed from 70 g to 80 g',
      'edited job J-1: materials changed from 80 g PLA to 80 g PLA + 20 g PETG Red (colour preferred)',
    ]);
  });

  it('describes each command', () => {
    const descriptions = ALL.map((activity) => formatActivity(ENGLISH, activity));
    expect(descriptions).toEqual(CASES.map(([, text]) => `Ada ${text}`));
  });

  it('has a complete phrase for every command in the walkthrough', () => {
    const shop = new ShopFixture();
    for (const command of WALKTHROUGH_LOG) shop.try(command);
    const { activity: archive } = shop.archive;
    const activities = Array.from({ length: archive.length }, (_, n) => archive.at(n)!);
    expect(activities.length).toBeGreaterThan(40);
    for (const activity of activities) {
      const fallback = formatAction(ENGLISH, { ...activity, action: 'unknown' });
      expect(formatAction(ENGLISH, activity), activity.action).not.toBe(fallback);
      for (const translator of [ENGLISH, german])
        expect(formatAction(translator, activity), activity.action).not.toMatch(/\{\{|activityPhrases/);
    }
  });

  it('describes corrections and weighings as the work of a person', () => {
    const shop = new ShopFixture().do(...CONNECTED_SETUP, job('J'));
    const usage = [{ tool: 0, slot: 1, spool: 'S1', usedMg: 100_000, source: 'estimated' }];
    const reading = { usage, duration: { seconds: 3_600, source: 'measured' }, skippedParts: 0 };
    shop.do(reportsOf(shop, 'P1').run(true));
    shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done', reading }));
    const describe = (command: CommandInput) => {
      const { activity } = shop.advance(1_000).do(command).archive;
      return formatActivity(ENGLISH, activity.at(activity.length - 1)!).replaceAll('\u00a0', ' ');
    };
    const id = 'P-0001';
    const commands: CommandInput[] = [
      { type: 'print.correct', id, reviewed: true },
      { type: 'spool.weigh', id: 'S1', remainingMg: 890_000 },
      { type: 'spool.weigh', id: 'S1', remainingMg: 890_000 },
      { type: 'print.correct', id, usage: [{ spool: 'S2' }], durationSeconds: 600 },
      { type: 'print.assign', id, job: 'J' },
      { type: 'print.assign', id, job: null },
    ];
    expect(commands.map(describe)).toEqual([
      'Ada confirmed the filament and time of print P-0001',
      'Ada weighed spool S1: 900 g → 890 g',
      'Ada weighed spool S1: no change',
      'Ada corrected print P-0001: filament changed from 100 g from S1 to 100 g from S2, print time changed from 1 h 00 min to 10 min',
      'Ada assigned print P-0001 to job J',
      'Ada removed print P-0001 from job J',
    ]);
  });

  it('names the spool whose load was dated back', () => {
    const shop = new ShopFixture();
    const end = WALKTHROUGH_LOG.findIndex(({ type }) => type === 'spool.backdate');
    for (const command of WALKTHROUGH_LOG.slice(0, end + 1)) shop.try(command);
    const activity = shop.archive.activity.at(shop.archive.activity.length - 1)!;
    expect(formatAction(ENGLISH, activity)).toBe('dated a spool change back: 1 print moved to spool S-0001');
  });

  it('attributes what a printer reports to PrintRaft, and commands to the person', () => {
    const shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('J'), {
      type: 'job.start',
      id: 'J',
      printer: 'P1',
    });
    const { activity } = shop.archive;
    const first = activity.length;
    const owner = reportsOf(shop, 'P1');
    shop.do(
      owner.advance('starting'),
      { type: 'job.stop', id: 'J' },
      owner.end('cancelled', { progress: 0.5 }),
      { type: 'printer.disconnect', id: 'P1' },
    );
    expect([0, 1, 2].map((n) => formatActivity(ENGLISH, activity.at(first + n)!))).toEqual([
      'Ada asked P1 to stop Würfel 2',
      'PrintRaft detected that Würfel 2 was stopped on P1: 50 g used',
      'Ada disconnected P1',
    ]);
  });

  it('attributes an automatic start to PrintRaft', () => {
    expect(formatActor(ENGLISH, { operator: '', workstation: 'Office', action: 'job.dispatch' })).toBe(
      'PrintRaft',
    );
  });

  it('names a file instead of showing its hash', () => {
    const id = fileId('lid.gcode');
    const { activity } = new ShopFixture().do(
      file('lid.gcode'),
      { type: 'file.edit', id, name: 'cap.gcode' },
      { type: 'file.delete', id },
    ).archive;
    expect(['1', '2', '3'].map((entry) => formatAction(ENGLISH, activity.get(entry)!))).toEqual([
      'added file lid.gcode',
      'edited file lid.gcode: name changed from lid.gcode to cap.gcode',
      'deleted file cap.gcode',
    ]);
  });

  it('falls back to Someone if no operator was selected', () => {
    expect(formatActor(ENGLISH, { operator: '', workstation: 'Office' })).toBe('Someone at Office');
    expect(formatActor(ENGLISH, { operator: '', workstation: '' })).toBe('Someone');
  });

  it('tells tokens, the owner and v1 clients from people', () => {
    const at = { operator: '', workstation: 'Office' };
    expect(formatActor(ENGLISH, { ...at, principal: { kind: 'owner' } })).toBe('An admin at Office');
    expect(formatActor(ENGLISH, { ...at, principal: { kind: 'v1' } })).toBe('A v1 client at Office');
    expect(formatActor(ENGLISH, { ...at, operator: 'Ada', principal: { kind: 'token', id: 'T-0001' } })).toBe(
      'Ada (API token)',
    );
  });

  it('describes every access event', () => {
    const { activity } = new ShopFixture().do(
      user('Ada', 'admin'),
      user('Ben', 'viewer'),
      { type: 'user.edit', id: 'U-0002', name: 'Bo', role: 'operator' },
      { type: 'user.setCredentials', id: 'U-0002', passwordHash: 'a', pinHash: 'b' },
      { type: 'user.remove', id: 'U-0002' },
      { type: 'user.removeAll' },
      token('Tablet', 'viewer'),
      { type: 'token.revoke', id: 'T-0001' },
      ...['mk4', 'xl'].map(
        (id) => ({ type: 'secret.set', id, keyId: '0'.repeat(64), ciphertext: 'AAAA' }) as const,
      ),
      { type: 'secret.delete', id: 'xl' },
      { type: 'secret.deleteAll' },
      { type: 'settings.edit', approvalRequired: true, v1Enabled: false },
      { type: 'settings.edit', approvalRequired: false, v1Enabled: true },
      { type: 'settings.edit', v1Enabled: false, accessHeld: true },
      { type: 'settings.edit', accessHeld: false },
    ).archive;
    expect(Array.from({ length: activity.length }, (_, n) => formatAction(ENGLISH, activity.at(n)!))).toEqual(
      [
        'added Ada as Admin',
        'added Ben as Viewer',
        'renamed a person: Ben → Bo',
        'changed the role of Bo to Operator',
        'changed the password for Bo',
        'changed the PIN for Bo',
        'removed Bo from the shop',
        'removed all people and turned off sign-in',
        'created the API token Tablet with the scope Viewer',
        'revoked the API token Tablet',
        'set the secret mk4',
        'set the secret xl',
        'deleted the secret xl',
        'deleted all secrets',
        'turned on job approval',
        'turned off job approval',
        'turned on the v1 API',
        'turned off the v1 API',
        'put people, tokens and channels on hold',
        'allowed the people, tokens and channels that were on hold',
      ],
    );
  });

  it('describes unknown actions from a newer version', () => {
    const change = {
      table: 'jobs',
      id: 'J-1',
      before: { glow: 1 },
      after: { glow: { bright: true } },
    } as const;
    const entry: Activity = {
      id: '1',
      at: 0,
      operator: 'Ada',
      workstation: '',
      action: 'job.glow',
      note: '',
      undoes: null,
      changes: [change],
    };
    expect(formatActivity(ENGLISH, entry)).toBe(
      'Ada changed job J-1: glow changed from 1 to {"bright":true}',
    );
  });

  it.each([
    ['member.admit', 'CNC', 'Ada approved computer CNC', 'Ada hat Computer CNC aufgenommen'],
    ['member.invite', '', 'Ada created an invitation', 'Ada hat Einladung erstellt'],
    ['member.invite', 'Ben', 'Ada created an invitation for Ben', 'Ada hat Einladung für Ben erstellt'],
    ['member.glow', 'CNC', 'Ada changed  (CNC)', 'Ada hat Daten geändert:  (CNC)'],
  ])('describes the membership action %s with note "%s"', (action, note, english, expectedGerman) => {
    const entry: Activity = {
      id: '1',
      at: 0,
      operator: 'Ada',
      workstation: 'Office',
      action,
      note,
      undoes: null,
      changes: [],
    };
    expect(formatActivity(ENGLISH, entry)).toBe(english);
    expect(formatActivity(german, entry)).toBe(expectedGerman);
  });

  it('addresses the actor in the second person', () => {
    const weighed = ALL.find(({ action }) => action === 'spool.weigh')!;
    expect(formatOwnAction(ENGLISH, weighed)).toBe('You weighed spool S-1: 412 g → 398 g');
    expect(formatOwnAction(german, weighed)).toBe('Spule S-1 gewogen: 412 g → 398 g');
    expect(formatOwnUndo(ENGLISH, weighed)).toBe('You undid “weighed spool S-1: 412 g → 398 g”');
    expect(formatOwnUndo(german, weighed)).toBe('Rückgängig gemacht: „Spule S-1 gewogen: 412 g → 398 g“');
  });

  it('quotes the undone activity if it is loaded', () => {
    const undone = ALL.find(({ undoes }) => undoes === '27')!;
    const original = (id: string) => ALL[Number(id) - 1];
    expect(formatActivity(ENGLISH, undone, original)).toBe('Ada undid “finished job J-1 on P-1: 10 g used”');
  });

  it('says that an undo of an undo redoes the change, and quotes only that', () => {
    const undone = ALL.find(({ undoes }) => undoes === '27')!;
    const redone = { ...undone, id: '900', undoes: undone.id };
    const original = (id: string) => (id === redone.id ? redone : ALL[Number(id) - 1]);
    const change = '“finished job J-1 on P-1: 10 g used”';
    expect(formatActivity(ENGLISH, redone, original)).toBe(`Ada redid ${change}`);
    expect(formatActivity(ENGLISH, { ...undone, undoes: redone.id }, original)).toBe(`Ada undid ${change}`);
    expect(formatOwnUndo(ENGLISH, undone)).toBe('You took back an undo');
  });

  it('uses the entry number deep in a chain of undos', () => {
    const undone = ALL.find(({ undoes }) => undoes === '27')!;
    const link = (id: string) => ({ ...undone, id, undoes: String(Number(id) - 1) });
    expect(formatActivity(ENGLISH, link('100000'), link)).toMatch(/^Ada undid entry 99999: [^“”]+$/);
  });

  it('names the job of a further copy and uses UI labels for priorities and states', () => {
    const more = activitiesFor([
      ...shop,
      { type: 'printer.create', id: 'P-2', maker: 'Prusa', model: 'XL' },
      { type: 'job.create', id: 'J-1', file: 'a', weightMg: 1, material: 'PLA', copies: 2, priority: 1 },
      { type: 'job.start', id: 'J-1', printer: 'P-1', spool: 'S-1' },
      { type: 'job.start', id: 'J-1', printer: 'P-2', spool: 'S-1', anyway: true },
      { type: 'job.edit', id: 'J-1', priority: 2 },
      { type: 'job.finish', id: 'J-1', print: 'P-0001' },
      { type: 'printer.clear', id: 'P-1' },
      { type: 'activity.undo', id: '10' },
    ]).slice(-5);
    const text = more.map((activity) => formatAction(ENGLISH, activity));
    expect(text[0]).toBe('started job J-1 on P-2 with S-1');
    expect(text[1]).toBe('edited job J-1: priority changed from High to Urgent');
    expect(text[4]).toBe('undid entry 10: printer P-1: state changed from idle to plate to clear');
  });

  it('splits out printers without changing the sentence', () => {
    for (const activity of ALL)
      for (const translator of [ENGLISH, german]) {
        const parts = formatActionParts(translator, activity);
        const joined = parts.map((part) => (typeof part === 'string' ? part : part.printer)).join('');
        expect(joined).toBe(formatAction(translator, activity));
      }
    const put = ALL.find(({ action }) => action === 'spool.move')!;
    expect(formatActionParts(ENGLISH, put)).toEqual([
      'loaded spool S-1 into ',
      { printer: 'P-1' },
      ', slot 1',
    ]);
  });
});

describe('in German', () => {
  const text = ALL.map((activity) => formatActivity(german, activity));

  it('translates every command type', () => {
    for (const [n, translator] of text.entries()) {
      expect(translator).toMatch(/^Ada hat \p{Lu}|^Ada hat \d+ (Spulen|Teil)|^Ada hat a\.gcode/u);
      expect(translator).not.toMatch(/undefined|\{\{|activity\.|fields\.|nothing/);
      expect(translator).not.toBe(formatActivity(ENGLISH, ALL[n]!));
    }
  });

  it('reads naturally after a name', () => {
    expect(text).toEqual(
      expect.arrayContaining([
        'Ada hat Filament F-1 hinzugefügt',
        'Ada hat 3 Spulen S-0001 hinzugefügt',
        'Ada hat Filament F-1 bearbeitet: Preis auf 24,90 gesetzt, Düsentemperatur auf 215 °C gesetzt',
        'Ada hat Spule S-1 gewogen: 398 g → 397,5 g (dried)',
        'Ada hat Spule S-1 in P-1 eingelegt, Platz 1',
        'Ada hat P-1 wieder in Betrieb genommen',
        'Ada hat Auftrag J-2 fortgesetzt',
        'Ada hat Fehldruck von Auftrag J-1 auf P-1 eingetragen: 5 g verbraucht',
        'Ada hat Eintrag 6 rückgängig gemacht: Spule S-1: Notiz entfernt',
      ]),
    );
  });
});

it('names the jobs and spools that the window knows', () => {
  const commands: CommandInput[] = [
    ...shop,
    job('J-1', { file: 'Bracket' }),
    { type: 'job.start', id: 'J-1', printer: 'P-1', spool: 'S-1' },
    { type: 'spool.edit', id: 'S-1', note: 'dry' },
  ];
  const { tables } = useReplica.getState();
  onTestFinished(() => useReplica.setState({ tables }));
  useReplica.setState({ tables: new ShopFixture().do(...commands) });
  expect(
    activitiesFor(commands)
      .slice(-2)
      .map((activity) => formatAction(ENGLISH, activity)),
  ).toEqual(['started job Bracket on P-1 with PLA Red', 'edited spool PLA Red: note set to dry']);
});

it('says what a switch or a profile now means', () => {
  const after = { profile: 'review', ejects: false };
  const change = { table: 'files', id: 'F', before: { profile: null, ejects: true }, after } as const;
  expect(formatFieldChanges(ENGLISH, change)).toBe(
    'new parts are sliced like this and checked before printing, it leaves its part on the plate',
  );
});
