import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { workstationItems } from '#shared/attention/workstations.ts';
import { Mode, NO_SHOP } from '#shared/contract/health.ts';
import type { Health } from '#shared/contract/health.ts';
import { aHealth, members } from '../testing/fake-workstation.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { failedView, startingView, trayView, type TrayView } from './model.ts';

const noJobs = { printing: 0, waiting: 0 };
const viewOf = (fields: Partial<Health>, counts = noJobs) => trayView(ENGLISH, aHealth(fields), counts);
const labels = ({ menu }: TrayView) => menu.flatMap((item) => ('label' in item ? item.label : []));

describe('trayView', () => {
  it.each(['healthy', 'degraded', 'standalone', 'readOnly', 'starting'] as const)(
    'has an icon for %s',
    (mode) => {
      expect(viewOf({ mode }).icon).toBe(mode);
    },
  );

  it('shows only the health while the window is locked', () => {
    expect(labels(trayView(ENGLISH, aHealth(), noJobs, () => false)).slice(1)).toEqual([
      'Show PrintRaft',
      'Quit',
    ]);
  });

  it('shows fault tolerance, job counts and actions when healthy', () => {
    const view = viewOf({}, { printing: 2, waiting: 5 });
    expect(view.tooltip).toBe('Print shop: The shop keeps running if any one computer goes offline.');
    expect(view.menu).toEqual([
      { kind: 'text', label: 'The shop keeps running if any one computer goes offline.' },
      { kind: 'separator' },
      { kind: 'text', label: 'Jobs: 2 in progress, 5 queued' },
      { kind: 'separator' },
      { kind: 'action', action: 'show', label: 'Show PrintRaft' },
      { kind: 'action', action: 'newJob', label: 'New job…' },
      { kind: 'action', action: 'wall', label: 'Wall display' },
      { kind: 'action', action: 'quit', label: 'Quit' },
    ]);
  });

  it('names the missing workstation and warns about quitting when degraded', () => {
    expect(labels(viewOf({ mode: 'degraded', mayFail: 0, members: members('Laser-PC') }))).toEqual([
      'To save changes, Office and Workshop must stay on until Laser-PC can be reached again.',
      'To fix this, turn on Laser-PC or check the network.',
      'No jobs in progress or queued',
      'Show PrintRaft',
      'New job…',
      'Wall display',
      'Quit (the shop will become read-only)',
    ]);
  });

  it.each([
    ['this computer has no vote', [{ voter: false }, {}], false],
    ['the other workstation can take the vote', [{}, { voter: false }], false],
    ['the other workstation is off', [{}, { voter: false, reachable: false }], true],
    ['an always-on workstation carries on alone', [{}, { pinned: true }, { reachable: false }], false],
    ['this is the always-on workstation', [{ pinned: true }, {}, { reachable: false }], true],
  ])('tells the truth about quitting if %s', (_, facts, warns) => {
    const view = viewOf({
      mode: 'degraded',
      members: facts.map((fact, n) => ({ ...members()[n]!, ...fact })),
    });
    expect(labels(view).includes('Quit (the shop will become read-only)')).toBe(warns);
  });

  it('names the workstations needed for a quorum when read-only', () => {
    const waitingFor = { count: 1, names: ['Workshop', 'Laser-PC'] };
    const view = viewOf({ mode: 'readOnly', members: members('Workshop', 'Laser-PC'), waitingFor });
    expect(view.tooltip).toBe('Print shop: Read-only: waiting for Workshop or Laser-PC.');
    expect(labels(view)).toContain('To fix this, turn on Workshop or Laser-PC or check the network.');
  });

  it('names the workstations that could resolve conflicting data', () => {
    const view = viewOf({ mode: 'readOnly', conflict: true, members: members('Laser-PC') });
    expect(view.tooltip).toContain('Read-only: the computers have conflicting data.');
    expect(labels(view)).toContain('To fix this, turn on Laser-PC or check the network.');
  });

  it('lists pending join requests', () => {
    const request = { id: 'r', name: 'Laser-PC', host: '10.0.0.9', digits: '123456' };
    const membership = { requests: [request], invitations: [], reasons: [] };
    expect(labels(viewOf({ membership }))).toContain('Laser-PC wants to join.');
  });

  it('suggests no fix when the user can only wait', () => {
    expect(labels(viewOf({ mode: 'readOnly' })).join()).not.toMatch('To fix this');
    expect(labels(viewOf({ mode: 'starting', members: members('Workshop') })).join()).not.toMatch(
      'To fix this',
    );
  });

  it('uses the given language', () => {
    const german = createTranslator({ language: 'de', locale: 'de' });
    const view = trayView(
      german,
      aHealth({ mode: 'degraded', mayFail: 0, members: members('Laser-PC') }),
      noJobs,
    );
    expect(labels(view)).toEqual([
      'Änderungen brauchen Office und Workshop bis zur Rückkehr von Laser-PC.',
      'Abhilfe: Laser-PC einschalten oder das Netzwerk prüfen.',
      'Keine Aufträge in Arbeit oder wartend',
      'PrintRaft zeigen',
      'Neuer Auftrag …',
      'Wandanzeige',
      'Beenden (die Werkstatt ist dann schreibgeschützt)',
    ]);
  });

  it('omits job counts without a shop', () => {
    const view = trayView(ENGLISH, NO_SHOP, noJobs);
    expect(view.icon).toBe('starting');
    expect(labels(view)).toEqual([
      'This computer is not part of a shop yet. Create one or join one.',
      'Show PrintRaft',
      'Quit',
    ]);
  });

  it('lists a warning once, in the words of Today, even while the window is locked', () => {
    const health = aHealth({ warnings: [{ code: 'diskLow', freeBytes: 1_000 }] });
    const view = trayView(ENGLISH, health, noJobs, () => false, workstationItems(health));
    expect(labels(view).slice(1)).toEqual(['Office: Disk nearly full', 'Show PrintRaft', 'Quit']);
  });
});

it('failedView shows why the workstation is not running', () => {
  const view = failedView(ENGLISH, 'the disk is full\nand more');
  expect(view.icon).toBe('readOnly');
  expect(view.tooltip).toBe('PrintRaft is not running: the disk is full and more');
  expect(labels(view)).toEqual([
    'PrintRaft is not running.',
    'the disk is full and more',
    'Show PrintRaft',
    'Quit',
  ]);
});

describe('trayView with arbitrary names and states', () => {
  const name = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 90 }),
    fc.constantFrom('A & B', '_x_', '<img src="http://x/">', 'a\u202eb', '\n\n', ''),
  );
  const member = fc.record({ name, voter: fc.boolean(), reachable: fc.boolean() });
  const health = fc
    .record({
      mode: fc.constantFrom(...Mode.options),
      shop: name,
      mayFail: fc.nat({ max: 9 }),
      members: fc.array(member, { maxLength: 9 }),
      waitingFor: fc.option(fc.record({ count: fc.integer({ min: 1, max: 5 }), names: fc.array(name) })),
      warnings: fc.array(fc.record({ code: fc.constant('dataDamaged' as const), detail: name }), {
        maxLength: 4,
      }),
    })
    .map(({ members: generated, ...rest }) =>
      aHealth({ ...rest, members: generated.map((overrides) => ({ ...members()[1]!, ...overrides })) }),
    );
  const counts = fc.record({ printing: fc.nat(), waiting: fc.nat() });

  it('has lines of bounded length without controls, markup or lone ampersands', async () => {
    await fc.assert(
      fc.property(health, counts, (generated, jobs) => {
        const view = trayView(ENGLISH, generated, jobs, undefined, workstationItems(generated));
        expect(view.tooltip.length).toBeLessThanOrEqual(127);
        for (const line of [view.tooltip, ...labels(view)]) {
          expect(line.isWellFormed()).toBe(true);
          expect(line).not.toMatch(/[\p{Cc}\u2028\u2029\u202a-\u202e\u2066\u2067<>]/u);
        }
        for (const label of labels(view)) {
          expect(label.replaceAll('&&', '').length).toBeLessThanOrEqual(100);
          expect(label.replaceAll('&&', '')).not.toContain('&');
        }
      }),
    );
  });

  it('always puts Show first and Quit last', async () => {
    await fc.assert(
      fc.property(health, counts, (generated, jobs) => {
        const offered = trayView(ENGLISH, generated, jobs).menu.flatMap((item) =>
          'action' in item ? item.action : [],
        );
        expect([offered[0], offered.at(-1)]).toEqual(['show', 'quit']);
      }),
    );
    expect(startingView(ENGLISH).menu.slice(-2)).toMatchObject([{ action: 'show' }, { action: 'quit' }]);
  });
});
