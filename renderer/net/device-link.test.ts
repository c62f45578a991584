import { expect, it } from 'vitest';
import { getDeviceRedirect } from './device-link.ts';

it('redirects a token URL to the token exchange page', () => {
  expect(getDeviceRedirect({ protocol: 'https:', hash: '#token=abc' })).toBe('/device#token=abc');
});

it.each([
  ['https:', ''],
  ['https:', '#/jobs'],
  ['http:', '#token=abc'],
  ['app:', '#token=abc'],
])('does not redirect %s with %j', (protocol, hash) => {
  expect(getDeviceRedirect({ protocol, hash })).toBeNull();
});
