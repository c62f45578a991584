import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import type { Activity, Job } from '#shared/domain/model.ts';
import { drain } from '#shared/domain/steps.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { SegmentedArchive } from './archives.ts';
import { Digest } from './digest.ts';
import { StateError } from '../errors.ts';
import { verifySegment } from './segments.ts';

function archive() {
  const digest = new Digest();
  return { stored: new SegmentedArchive('jobs', digest), digest };
}

const record = (id: string, note = ''): Job =>
  makeRecord('jobs', {
    id,
    note,
    printer: 'P1',
    spool: 'S1',
    file: `${id}.gcode`,
    weightMg: 1_000,
    status: 'Done',
    print: null,
    createdAt: 1,
    completedAt: 2,
  });

/** Includes repeated ids, and notes long enough that segments fill by size as well as by count. */
const records = fc.array(
  fc
    .tuple(fc.integer({ min: 1, max: 400 }), fc.constantFrom('', 'a line\nof two', 'ß漢'.repeat(300)))
    .map(([n, note]) => record(String(n), note)),
  { maxLength: 700, size: 'max' },
);

function restored(from: SegmentedArchive<'jobs'>) {
  const copy = archive();
  const { segments, open } = from.freeze();
  for (const segment of segments) copy.stored.restoreSegment(segment);
  for (const line of open) copy.stored.restoreLine(line);
  return copy;
}

describe('SegmentedArchive', () => {
  it('returns records by position, and the newest one by id', async () => {
    await fc.assert(
      fc.property(records, (all) => {
        const { stored } = archive();
        all.forEach((entity) => stored.add(entity));
        expect(stored.length).toBe(all.length);
        for (const [position, entity] of all.entries()) expect(stored.at(position)).toEqual(entity);
        for (const { id } of all)
          expect(stored.get(id)).toEqual(all.findLast((candidate) => candidate.id === id));
        expect([stored.at(all.length), stored.get('0'), stored.has('0')]).toEqual([
          undefined,
          undefined,
          false,
        ]);
      }),
      { numRuns: fuzzRuns(30) },
    );
  });

  it('reaches the same state when records are prepared in advance, even if some are never added', async () => {
    await fc.assert(
      fc.property(records, fc.integer({ min: 1, max: 400 }), fc.nat(3), (all, batchSize, lost) => {
        const plain = archive();
        const ahead = archive();
        for (const entity of all) plain.stored.add(entity);
        for (let at = 0; at < all.length; at += batchSize) {
          const batch = all.slice(at, at + batchSize);
          const discarded = Array.from({ length: lost }, () => record('lost', '.'.repeat(50_000)));
          drain(ahead.stored.write([...batch, ...discarded]));
          for (const entity of batch) ahead.stored.add(entity);
        }
        expect(ahead.stored.freeze()).toEqual(plain.stored.freeze());
        expect(ahead.digest.toString()).toBe(plain.digest.toString());
      }),
      { numRuns: fuzzRuns(30) },
    );
  });

  it('returns all records as text, one range at a time', async () => {
    await fc.assert(
      fc.property(records, fc.nat(700), (all, from) => {
        const { stored } = archive();
        all.forEach((entity) => stored.add(entity));
        const ids: string[] = [];
        const begin = Math.min(from, all.length);
        for (let end = begin; end > 0;) {
          const { first, text } = stored.rawBlockBefore(end);
          const lines = text.split('\n');
          expect(lines).toHaveLength(end - first);
          ids.unshift(...lines.map((line) => (JSON.parse(line) as Job).id));
          end = first;
        }
        expect(ids).toEqual(all.slice(0, begin).map(({ id }) => id));
      }),
      { numRuns: fuzzRuns(30) },
    );
  });

  it('restores from a snapshot and stays identical after further appends', async () => {
    await fc.assert(
      fc.property(records, records, (before, after) => {
        const single = archive();
        before.forEach((job) => single.stored.add(job));
        const other = restored(single.stored);
        expect(other.digest.toString()).toBe(single.digest.toString());
        for (const job of after) {
          single.stored.add(job);
          other.stored.add(job);
        }
        expect(other.digest.toString()).toBe(single.digest.toString());
        expect(other.stored.freeze().segments.map(({ sha256 }) => sha256)).toEqual(
          single.stored.freeze().segments.map(({ sha256 }) => sha256),
        );
        expect(other.stored.get('1')).toEqual(single.stored.get('1'));
      }),
      { numRuns: fuzzRuns(20) },
    );
  });

  it('compresses to less than a tenth of the text size', () => {
    const { stored } = archive();
    for (let n = 1; n <= 2_560; n++) stored.add(record(String(n), `weighed on the kitchen scale, time ${n}`));
    const { segments, open } = stored.freeze();
    const packed = segments.reduce((sum, { bytes }) => sum + bytes.length, 0);
    expect(segments.length).toBeGreaterThanOrEqual(10);
    expect(packed).toBeLessThan(
      (2_560 - open.length) * JSON.stringify(record('1000', 'x'.repeat(40))).length * 0.1,
    );
  });

  it('rejects an out-of-order or corrupt segment', () => {
    const { stored } = archive();
    for (let n = 1; n <= 512; n++) stored.add(record(String(n)));
    const [first, second] = stored.freeze().segments;
    const without = { ...first!, ids: first!.ids.slice(1) };
    const fewer = { ...first!, count: first!.count - 1 };
    for (const segment of [second!, without, fewer])
      expect(() => archive().stored.restoreSegment(segment)).toThrow(StateError);
    const wrong = [
      { ...first!, sha256: second!.sha256 },
      { ...first!, bytes: second!.bytes },
      { ...first!, bytes: Buffer.from('no deflate') },
    ];
    for (const segment of [without, fewer, ...wrong])
      expect(() => verifySegment('jobs', segment)).toThrow(StateError);
    expect(() => verifySegment('jobs', first!)).not.toThrow();
  });

  it('finds activities by number', () => {
    const stored = new SegmentedArchive('activity', new Digest());
    const rest = {
      at: 1,
      operator: 'Ada',
      workstation: 'Office',
      action: 'spool.weigh',
      note: '',
      undoes: null,
    };
    const activity = (n: number): Activity => ({ id: String(n), ...rest, changes: [] });
    for (let n = 1; n <= 600; n++) stored.add(activity(n));
    expect([1, 256, 257, 600].map((n) => stored.get(String(n))?.id)).toEqual(['1', '256', '257', '600']);
    for (const id of ['0', '601', '-1', '1.0', ' 1', '', 'x']) expect(stored.has(id)).toBe(false);
    const [segment] = stored.freeze().segments;
    expect(segment).toMatchObject({ first: 0, count: 256, ids: [] });
    const copy = new SegmentedArchive('activity', new Digest());
    copy.restoreSegment(segment!);
    expect(copy.get('200')).toEqual(activity(200));
  });
});
