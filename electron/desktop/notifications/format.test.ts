import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Job, JobView, Spool } from '#shared/domain/model.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { aHealth, jobChange, members, spoolChange } from '../testing/fake-workstation.ts';
import type { AppNotification } from './types.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { formatNotification } from './format.ts';

const black = makeRecord('filaments', {
  id: 'F-0001',
  maker: 'Prusament',
  material: 'PLA',
  colour: 'Galaxy Black',
  hex: null,
  spools: 1,
  retired: false,
  createdAt: 0,
});
const filaments = new Map([[black.id, black]]);
const job = (fields: Partial<JobView> = {}) =>
  jobChange('J-0042', 'Done', { name: 'bracket', ...fields }).entity as Job;
const spool = (fields: Partial<Spool> = {}) => spoolChange('S-0007', 79_600, fields).entity as Spool;

it.each<[AppNotification, string, string]>([
  [
    {
      kind: 'lost',
      health: aHealth({ mode: 'readOnly', waitingFor: { count: 1, names: ['Workshop', 'Laser-PC'] } }),
    },
    'Read-only',
    'Read-only: waiting for Workshop or Laser-PC. Changes cannot be saved.',
  ],
  [
    { kind: 'back', health: aHealth({ mode: 'degraded', members: members('Laser-PC') }) },
    'Changes can be saved again',
    'To save changes, Office and Workshop must stay on until Laser-PC can be reached again.',
  ],
  [
    { kind: 'joinRequest', name: 'Laser-PC\n' },
    'Join request',
    'Laser-PC wants to join the shop. Compare the six-digit codes before you approve.',
  ],
  [{ kind: 'finished', job: job(), printer: 'MK4S-1' }, 'Print finished', 'bracket on MK4S-1'],
  [
    { kind: 'finished', job: job(), printer: 'MK4S-1', hasOpenAlarm: true },
    'Check the parts',
    'bracket on MK4S-1',
  ],
  [
    { kind: 'low', spool: spool({ printer: 'MK4S-1' }) },
    'Spool running low',
    'Prusament PLA Galaxy Black on MK4S-1: 80 g of 1000 g left',
  ],
  [{ kind: 'low', spool: spool({ filament: 'F-9' }) }, 'Spool running low', 'S-0007: 80 g of 1000 g left'],
  [{ kind: 'summary', finished: 12, low: 1 }, 'While you were away', '12 prints finished, 1 spool is low.'],
  [{ kind: 'summary', finished: 0, low: 4 }, 'While you were away', '4 spools are low.'],
])('formats %o', (notification, title, body) => {
  expect(
    formatNotification(ENGLISH, notification, {
      printers: new Map(),
      jobs: new Map(),
      parts: new Map(),
      files: new Map(),
      filaments,
    }),
  ).toEqual({
    title,
    body,
  });
});

const german = createTranslator({ language: 'de', locale: 'de' });

it.each<[AppNotification, string, string]>([
  [{ kind: 'finished', job: job(), printer: 'MK4S-1' }, 'Druck fertig', 'bracket auf MK4S-1'],
  [{ kind: 'low', spool: spool({ filament: 'F-9' }) }, 'Spule knapp', 'S-0007: noch 80 g von 1000 g'],
  [
    { kind: 'summary', finished: 1, low: 4 },
    'Inzwischen in der Werkstatt',
    '1 Druck fertig, 4 Spulen knapp.',
  ],
  [
    { kind: 'lost', health: aHealth({ mode: 'readOnly', waitingFor: { count: 1, names: ['Büro'] } }) },
    'Nur Lesen',
    'Nur Lesen: wartet auf Büro. Änderungen können nicht gespeichert werden.',
  ],
])('formats %o in German', (notification, title, body) => {
  expect(
    formatNotification(german, notification, {
      printers: new Map(),
      jobs: new Map(),
      parts: new Map(),
      files: new Map(),
      filaments,
    }),
  ).toEqual({
    title,
    body,
  });
});

it('produces two short lines of plain text for any names', async () => {
  const name = fc.string({ unit: 'binary', maxLength: 300 });
  await fc.assert(
    fc.property(name, name, name, (file, printer, colour) => {
      const named = new Map([[black.id, { ...black, colour }]]);
      for (const notification of [
        { kind: 'finished', job: job({ file }), printer },
        { kind: 'low', spool: spool() },
      ] as const) {
        const { title, body } = formatNotification(ENGLISH, notification, {
          printers: new Map(),
          jobs: new Map(),
          parts: new Map(),
          files: new Map(),
          filaments: named,
        });
        expect(title.length).toBeLessThanOrEqual(60);
        expect(body.length).toBeLessThanOrEqual(200);
        expect(body).not.toMatch(/[\p{Cc}<>\u202e]/u);
        expect(body.isWellFormed()).toBe(true);
      }
    }),
  );
});
