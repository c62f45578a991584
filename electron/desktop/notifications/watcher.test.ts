import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Tables } from '#shared/domain/state/tables.ts';
import { fileRecord } from '#shared/domain/testing/files.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { aHealth, FakeWorkstation, jobChange, spoolChange } from '../testing/fake-workstation.ts';
import type { NoticeKind } from '#shared/contract/desktop.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { watchNotifications } from './watcher.ts';

const readOnly = aHealth({ mode: 'readOnly' });
const PICTURE = { type: 'image/png', bytes: Uint8Array.of(1) } as const;

function setup(workstation: FakeWorkstation) {
  const titles: string[] = [];
  const pictures: (Uint8Array | undefined)[] = [];
  const window = { isWatched: false, words: ENGLISH, unwanted: new Set<NoticeKind>() };
  const stop = watchNotifications(workstation, {
    notify: ({ title }, picture) => {
      titles.push(title);
      pictures.push(picture);
    },
    isFocused: () => window.isWatched,
    translator: () => window.words,
    isEnabled: (kind) => !window.unwanted.has(kind),
  });
  return { titles, pictures, window, stop };
}

describe('watchNotifications', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('notifies of changes only once they are due', () => {
    const workstation = new FakeWorkstation();
    workstation.commit(jobChange('J-1', 'Running'), spoolChange('S-1', 500_000));
    const { titles } = setup(workstation);
    workstation.commit(jobChange('J-1', 'Done'), spoolChange('S-1', 50_000));
    vi.advanceTimersByTime(1_000);
    expect(titles).toEqual([]);
    vi.advanceTimersByTime(1_000);
    expect(titles).toEqual(['Print finished', 'Spool running low']);
    workstation.setHealth(readOnly);
    vi.advanceTimersByTime(HOUR_MS);
    workstation.setHealth(aHealth());
    vi.advanceTimersByTime(HOUR_MS);
    expect(titles.slice(2)).toEqual(['Read-only', 'Changes can be saved again']);
  });

  it('ignores the initial state and snapshots', () => {
    const workstation = new FakeWorkstation(readOnly);
    workstation.commit(jobChange('J-1', 'Done'), jobChange('J-2', 'Running'), spoolChange('S-1', 1));
    const { titles } = setup(workstation);
    const tables = new Tables();
    tables.commit([jobChange('J-2', 'Done'), spoolChange('S-2', 1)]);
    workstation.replace(tables);
    vi.advanceTimersByTime(HOUR_MS);
    expect(titles).toEqual([]);
  });

  it('discards notifications while the window has focus', () => {
    const workstation = new FakeWorkstation();
    const { titles, window } = setup(workstation);
    window.isWatched = true;
    workstation.commit(jobChange('J-1', 'Running'), jobChange('J-1', 'Done'));
    workstation.setHealth(readOnly);
    vi.advanceTimersByTime(HOUR_MS);
    window.isWatched = false;
    vi.advanceTimersByTime(HOUR_MS);
    expect(titles).toEqual([]);
    workstation.setHealth(aHealth());
    vi.advanceTimersByTime(HOUR_MS);
    expect(titles).toEqual(['Changes can be saved again']);
  });

  it('uses the current language', () => {
    const workstation = new FakeWorkstation();
    const { titles, window } = setup(workstation);
    workstation.setHealth(readOnly);
    window.words = createTranslator({ language: 'de', locale: 'de' });
    vi.advanceTimersByTime(HOUR_MS);
    expect(titles).toEqual(['Nur Lesen']);
  });

  it('applies notification settings as soon as they change', () => {
    const workstation = new FakeWorkstation();
    const { titles, window } = setup(workstation);
    window.unwanted.add('finished').add('readOnly');
    workstation.commit(jobChange('J-1', 'Running'), jobChange('J-1', 'Done'));
    workstation.commit(spoolChange('S-1', 500_000), spoolChange('S-1', 1));
    workstation.setHealth(readOnly);
    vi.advanceTimersByTime(HOUR_MS);
    expect(titles).toEqual(['Spool running low']);
    window.unwanted.clear();
    workstation.setHealth(aHealth());
    workstation.commit(jobChange('J-2', 'Running'), jobChange('J-2', 'Done'));
    vi.advanceTimersByTime(HOUR_MS);
    expect(titles.slice(1).sort()).toEqual(['Changes can be saved again', 'Print finished']);
  });

  it('excludes disabled kinds from summaries and honours the summary setting', () => {
    const workstation = new FakeWorkstation();
    const { titles, window } = setup(workstation);
    const burst = () => {
      for (const n of [1, 2, 3, 4])
        workstation.commit(jobChange(`J-${n}`, 'Running'), jobChange(`J-${n}`, 'Done'));
      workstation.commit(spoolChange('S-1', 500_000), spoolChange('S-1', 1));
      vi.advanceTimersByTime(HOUR_MS);
    };
    window.unwanted.add('finished');
    burst();
    expect(titles).toEqual(['Spool running low']);
    window.unwanted.clear();
    window.unwanted.add('summary');
    burst();
    expect(titles).toEqual(['Spool running low']);
  });

  it('cancels pending notifications when stopped', () => {
    const workstation = new FakeWorkstation();
    const { titles, stop } = setup(workstation);
    workstation.commit(jobChange('J-1', 'Running'), jobChange('J-1', 'Done'));
    stop();
    vi.advanceTimersByTime(HOUR_MS);
    expect(titles).toEqual([]);
    expect(workstation.listenerCount).toBe(0);
  });
});

it.each([
  ['with', Promise.resolve(PICTURE), PICTURE.bytes],
  ['without a slow', new Promise<never>(() => undefined), undefined],
])("shows a finished print %s plate's picture", async (_, reading, expected) => {
  const workstation = Object.assign(new FakeWorkstation(), { library: { openThumbnail: () => reading } });
  const thumbnails = [{ plateIndex: 2, hash: '', type: PICTURE.type, sizeBytes: 1 }];
  const entity = fileRecord('bracket.3mf', { thumbnails });
  const plate = { fileId: entity.id, plateIndex: 2 };
  workstation.commit({ table: 'files', id: entity.id, entity }, jobChange('J-1', 'Running', plate));
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { titles, pictures } = setup(workstation);
  workstation.commit(jobChange('J-1', 'Done', plate));
  await vi.advanceTimersByTimeAsync(2_000);
  expect(titles).toEqual(['Print finished']);
  expect(pictures).toEqual([expected]);
});
