import { expect, it } from 'vitest';
import { formatPrinterFault } from '#shared/contract/printer-messages.ts';
import { failureFinding } from '#shared/domain/machines/status.ts';
import { createTranslator } from '#shared/i18n/translator.ts';
import * as bambu from './bambu/faults.ts';
import * as creality from './creality/faults.ts';
import { NO_STATUS } from './creality/messages.ts';
import * as elegoo from './elegoo-mqtt/faults.ts';

/** The faults of a Bambu that sends a code as its `print_error` or, if it is long, in `hms`. */
function bambuFaults(text: string) {
  const [first = 0, second] = text
    .replaceAll('-', '')
    .match(/.{8}/g)!
    .map((word) => parseInt(word, 16));
  const status = second === undefined ? { print_error: first } : { hms: [{ attr: first, code: second }] };
  return bambu.faultsOf(bambu.codesOf(status));
}

it.each([
  ['spaghetti', '0C00-8042 0C00-C004 0C00-0300-0003-0008 0C00-0300-0003-001B 0300-8003'],
  ['objectOnBed', '0500-806E 0C00-0300-0002-0010 0C00-8015 0C00-8017 0300-8017'],
  ['clumping', '0C00-803F 0C00-8043 0C00-0300-0002-000E 0300-8014'],
  ['airPrinting', '0C00-8040 0C00-0300-0003-0010 0302-802F'],
  ['collapse', '0500-8099'],
  ['firstLayer', '0300-8002 0C00-C003 0C00-0300-0003-0007'],
  ['pileUp', '0300-800A 0C00-8005 0C00-0300-0003-0006'],
])('names %s on a Bambu', (finding, codes) => {
  for (const code of codes.split(' '))
    expect(bambuFaults(code)).toMatchObject([{ kind: 'attention', code, finding }]);
});

it.each([
  ['a first layer that is being inspected', '0C00-0300-0003-000B'],
  ['a detection that is not working', '0C00-8016'],
  ['a camera without a picture', '0C00-0100-0002-0008'],
])('finds nothing in %s', (_, code) => {
  expect(bambuFaults(code).map(({ finding }) => finding)).toEqual([undefined]);
});

it.each([
  [101, 101, 'defect'],
  [104, 104, 'objectOnBed'],
  [1001, 523, 'warping'],
  [509, 509, undefined],
])("reads Creality's error %i with the key %i as %s, which ends no print", (errcode, key, finding) => {
  const fault = creality.errorOf({ ...NO_STATUS, err: { errcode, key, value: '' } });
  expect([fault?.finding, fault?.code, creality.isSerious(fault)]).toEqual([finding, String(key), false]);
});

it("lists an Elegoo's finding after a heater's fault", () => {
  expect(elegoo.faultsOf([1301, 103], true)).toMatchObject([
    { kind: 'temperature' },
    { finding: 'spaghetti' },
  ]);
});

it('words a finding in German, and keeps an English text for programs', () => {
  const [fault] = bambuFaults('0C00-8042');
  const text = formatPrinterFault(createTranslator({ language: 'de', locale: 'de' }), fault!);
  expect(text).toMatch(/^Der Drucker hat Spaghetti erkannt\.\W+0C00-8042\W*$/);
  expect(fault?.text).toBe('The printer has detected spaghetti.');
});

it('takes only a standing finding about the print for a sign of failure', () => {
  const spaghetti = bambuFaults('0C00-8042')[0]!;
  const object = bambuFaults('0500-806E')[0]!;
  expect(failureFinding({ faults: [object, spaghetti] })).toBe('spaghetti');
  expect(failureFinding({ faults: [object, { ...spaghetti, past: true }] })).toBeUndefined();
});
