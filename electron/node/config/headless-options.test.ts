import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../../platform/flags.ts';
import { type Options, parseOptions, parseStartOptions } from './headless-options.ts';

const usageMessage = (argv: readonly string[], parse = parseOptions): string => {
  try {
    parse(argv);
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
  return 'nothing is wrong';
};

describe('valid arguments', () => {
  it.each<[string, Options]>([
    ['', {}],
    ['--data /srv/shop', { data: '/srv/shop' }],
    ['--data=/srv/shop', { data: '/srv/shop' }],
    ['--http 127.0.0.1:5200', { http: { host: '127.0.0.1', port: 5200 } }],
    ['--http localhost:0', { http: { host: 'localhost', port: 0 } }],
    ['--lan-http 5443', { lanHttp: { host: null, port: 5443 } }],
    ['--lan-http 192.168.1.5:5443', { lanHttp: { host: '192.168.1.5', port: 5443 } }],
    ['--lan-http=[::]:0', { lanHttp: { host: '::', port: 0 } }],
    ['--link [::1]:7200', { link: { host: '::1', port: 7200 } }],
    ['--create Northside --name Office', { create: 'Northside', name: 'Office' }],
    ['--create=Northside', { create: 'Northside' }],
    ['--no-auth', { auth: false }],
    ['--slicer /a/orca-slicer --slicer /b/bambu-studio', { slicer: ['/a/orca-slicer', '/b/bambu-studio'] }],
    ['--cluster shop.json --node a', { cluster: 'shop.json', node: 'a' }],
  ])('%s', (line, options) => {
    expect(parseOptions(line.split(' ').filter(Boolean))).toEqual({ auth: true, slicer: [], ...options });
  });

  it('trims names and allows any printable character', () => {
    expect(parseOptions(['--create', '  Müller & Söhne 3D ']).create).toBe('Müller & Söhne 3D');
  });
});

describe('invalid arguments', () => {
  it.each([
    ['--colour red', "Unknown option '--colour'"],
    ['--data --create A', "'--data <dir>' argument missing"],
    ['--create --name A', "'--create <shop>' argument missing"],
    ['--create A --create B', "'--create <shop>' can only be used once"],
    ['--create A --key f', "cannot be used with option '--key <file>'"],
    ['records', 'Too many arguments'],
    ['--http 5100', '--http must be HOST:PORT with a port up to 65535, not "5100".'],
    ['--http localhost:65536', '--http must be HOST:PORT with a port up to 65535, not "localhost:65536".'],
    ['--link ::1:7100', '--link must be HOST:PORT with a port up to 65535, not "::1:7100".'],
    ['--link host:-1', '--link must be HOST:PORT with a port up to 65535, not "host:-1".'],
    ['--join x', 'PR1-'],
    ['--create A --join x', "cannot be used with option '--join <invitation>'"],
    ['--key f --create A', "'--create <shop>' cannot be used with option '--key <file>'"],
    ['--lan-http on', '--lan-http must be PORT or HOST:PORT with a port up to 65535, not "on".'],
    ['--lan-http 65536', '--lan-http must be PORT or HOST:PORT with a port up to 65535, not "65536".'],
    ['--create A --cluster f --node a', "cannot be used with option '--create <shop>'"],
    ['--cluster f', '--cluster and --node must be used together.'],
    ['--node a', '--cluster and --node must be used together.'],
    ['--cluster f --node a --name B', "cannot be used with option '--name <name>'"],
  ])('%s', (line, expected) => {
    expect(usageMessage(line.split(' '))).toContain(expected);
  });

  it.each([' ', 'x'.repeat(81), 'a\tb', 'a\u0007b'])('the name %j', (name) => {
    expect(usageMessage(['--create', name])).toBe(
      '--create must have 1 to 80 characters and no control characters.',
    );
  });

  it.each(['cluster', 'node'])('npm start with --%s', (flag) => {
    expect(usageMessage([`--${flag}`, 'x'], parseStartOptions)).toContain(`Unknown option '--${flag}'`);
  });
});

it('any input either parses or gives a one-line error', async () => {
  const word = fc.oneof(
    fc.string().filter((text) => text !== '-h'),
    fc.constantFrom('--data', '--http', '--create', '--', '-', '--=', '--__proto__', '127.0.0.1:1'),
  );
  await fc.assert(
    fc.property(fc.array(word, { maxLength: 6 }), (argv) => {
      const message = usageMessage(argv);
      expect(message).toMatch(/^[^\n]+$/);
    }),
  );
});
