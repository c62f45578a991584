/** Digests are made of these bytes: they are those that every other version of the program makes of the same data. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { canonical } from '../../shared/domain/canonical.ts';
import { TABLES } from '../../shared/domain/model.ts';
import { commandLogs } from '../../shared/domain/testing/commands.ts';
import { Play } from '../../shared/domain/testing/play.ts';
import { jsonBytes } from './json-bytes.ts';

const unit = fc.constantFrom(...['a', ',', '1', ' ', '~', '"', '\\', '\n', '\u007f', '\ud800', 'é', '🖨']);
const text = fc.oneof(
  { weight: 20, arbitrary: fc.string({ unit }) },
  { weight: 1, arbitrary: fc.tuple(unit, fc.nat(20_000)).map(([one, times]) => one.repeat(times)) },
);
const data = fc.anything({
  key: fc.oneof(text, fc.constantFrom('__proto__', '9', '10')),
  values: [text, fc.double(), fc.maxSafeInteger(), fc.boolean(), fc.constantFrom(null, undefined)],
});

it('writes what `canonical` does, in UTF-8', () => {
  fc.assert(
    fc.property(data, (value) => {
      const written = jsonBytes().value(value);
      expect(written.text()).toBe(canonical(value));
      expect(Buffer.from(canonical(value)).equals(written.bytes())).toBe(true);
    }),
    { numRuns: 500 },
  );
});

it('writes what `JSON.stringify` does, where keys are to stay as they were made', () => {
  fc.assert(
    fc.property(data, (value) => {
      expect(jsonBytes().value([value], 'as made').text()).toBe(JSON.stringify([value]));
    }),
    { numRuns: 500 },
  );
});

it('writes any character as `JSON.stringify` does, in a short text and in a long one', () => {
  const characters = [...Array(0x200).keys(), 0x2028, 0xd800, 0xffff].map((code) =>
    String.fromCharCode(code),
  );
  for (const plain of ['', 'PLA', 'Dried for a night. '.repeat(10)])
    for (const one of characters)
      for (const text of [one + plain, plain + one])
        expect(jsonBytes().value(text).text()).toBe(JSON.stringify(text));
});

it('writes a row without what says nothing', () => {
  fc.assert(
    fc.property(commandLogs, (log) => {
      const play = new Play();
      for (const command of log) play.try(command);
      for (const table of TABLES)
        for (const row of play[table].values()) expect(jsonBytes().value(row).text()).toBe(canonical(row));
    }),
    { numRuns: 60 },
  );
});
