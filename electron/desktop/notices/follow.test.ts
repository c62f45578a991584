import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Tables } from '../../../shared/domain/tables.ts';
import { aHealth, FakeWorkstation, jobIs, spoolHas } from '../testing/fake-workstation.ts';
import type { NoticeKind } from '../../../shared/contract/desktop.ts';
import { createWords, ENGLISH } from '../../../shared/words/words.ts';
import { followNotices } from './follow.ts';

const HOUR = 3_600_000;
const readingOnly = aHealth({ mode: 'readingOnly' });

function follow(workstation: FakeWorkstation) {
  const titles: string[] = [];
  const window = { isWatched: false, words: ENGLISH, unwanted: new Set<NoticeKind>() };
  const stop = followNotices(workstation, {
    notify: ({ title }) => titles.push(title),
    isWatched: () => window.isWatched,
    words: () => window.words,
    wanted: (kind) => !window.unwanted.has(kind),
  });
  return { titles, window, stop };
}

describe("watchNotifications", () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it("notifies of changes only once they are due", () => {
    const workstation = new FakeWorkstation();
    workstation.commit(jobIs('J-1', 'Running'), spoolHas('S-1', 500_000));
    const { titles } = follow(workstation);
    workstation.commit(jobIs('J-1', 'Done'), spoolHas('S-1', 50_000));
    vi.advanceTimersByTime(1_000);
    expect(titles).toEqual([]);
    vi.advanceTimersByTime(1_000);
    expect(titles).toEqual(['Print finished', 'Spool running low']);
    workstation.becomes(readingOnly);
    vi.advanceTimersByTime(HOUR);
    workstation.becomes(aHealth());
    vi.advanceTimersByTime(HOUR);
    expect(titles.slice(2)).toEqual(['Read-only', 'Changes can be saved again']);
  });

  it("ignores the initial state and snapshots", () => {
    const workstation = new FakeWorkstation(readingOnly);
    workstation.commit(jobIs('J-1', 'Done'), jobIs('J-2', 'Running'), spoolHas('S-1', 1));
    const { titles } = follow(workstation);
    const tables = new Tables();
    tables.commit([jobIs('J-2', 'Done'), spoolHas('S-2', 1)]);
    workstation.replace(tables);
    vi.advanceTimersByTime(HOUR);
    expect(titles).toEqual([]);
  });

  it("discards notifications while the window has focus", () => {
    const workstation = new FakeWorkstation();
    const { titles, window } = follow(workstation);
    window.isWatched = true;
    workstation.commit(jobIs('J-1', 'Running'), jobIs('J-1', 'Done'));
    workstation.becomes(readingOnly);
    vi.advanceTimersByTime(HOUR);
    window.isWatched = false;
    vi.advanceTimersByTime(HOUR);
    expect(titles).toEqual([]);
    workstation.becomes(aHealth());
    vi.advanceTimersByTime(HOUR);
    expect(titles).toEqual(['Changes can be saved again']);
  });

  it("uses the current language", () => {
    const workstation = new FakeWorkstation();
    const { titles, window } = follow(workstation);
    workstation.becomes(readingOnly);
    window.words = createWords({ language: 'de', locale: 'de' });
    vi.advanceTimersByTime(HOUR);
    expect(titles).toEqual(['Schreibgeschützt']);
  });

  it("applies notification settings as soon as they change", () => {
    const workstation = new FakeWorkstation();
    const { titles, window } = follow(workstation);
    window.unwanted.add('finished').add('majority');
    workstation.commit(jobIs('J-1', 'Running'), jobIs('J-1', 'Done'));
    workstation.commit(spoolHas('S-1', 500_000), spoolHas('S-1', 1));
    workstation.becomes(readingOnly);
    vi.advanceTimersByTime(HOUR);
    expect(titles).toEqual(['Spool running low']);
    window.unwanted.clear();
    workstation.becomes(aHealth());
    workstation.commit(jobIs('J-2', 'Running'), jobIs('J-2', 'Done'));
    vi.advanceTimersByTime(HOUR);
    expect(titles.slice(1).sort()).toEqual(['Changes can be saved again', 'Print finished']);
  });

  it("excludes disabled kinds from summaries and honours the summary setting", () => {
    const workstation = new FakeWorkstation();
    const { titles, window } = follow(workstation);
    const burst = () => {
      for (const n of [1, 2, 3, 4]) workstation.commit(jobIs(`J-${n}`, 'Running'), jobIs(`J-${n}`, 'Done'));
      workstation.commit(spoolHas('S-1', 500_000), spoolHas('S-1', 1));
      vi.advanceTimersByTime(HOUR);
    };
    window.unwanted.add('finished');
    burst();
    expect(titles).toEqual(['Spool running low']);
    window.unwanted.clear();
    window.unwanted.add('summary');
    burst();
    expect(titles).toEqual(['Spool running low']);
  });

  it("cancels pending notifications when stopped", () => {
    const workstation = new FakeWorkstation();
    const { titles, stop } = follow(workstation);
    workstation.commit(jobIs('J-1', 'Running'), jobIs('J-1', 'Done'));
    stop();
    vi.advanceTimersByTime(HOUR);
    expect(titles).toEqual([]);
    expect(workstation.watched).toBe(0);
  });
});
