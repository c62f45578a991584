import { expect, it } from 'vitest';
import { normaliseAddress, normaliseCameraAddress } from './address.ts';
import { MANIFESTS } from './manifests.ts';

it.each([
  ['moonraker', ' Voron.local:80/ ', 'http://voron.local'],
  ['octoprint', 'HTTPS://[::1]:5000/Octo/#temp', 'https://[::1]:5000/Octo'],
  ['bambu', '10.0.0.5:8883?ftp=9990', 'mqtts://10.0.0.5?ftp=9990'],
  ['bambu', 'http://10.0.0.5', null],
  ['bambu', '10.0.0.5/mqtt', null],
  ['bambu', '10.0.0.5?ftp=990&code=1234', null],
  ['prusalink', 'http://maker:secret@mk4', null],
  ['octoprint', 'octopi?apikey=1', null],
  ['moonraker', 'voron:70000', null],
  ['moonraker', 'file:///etc/passwd', null],
] as const)('normalises the %s address %s to %s', (kind, text, url) => {
  expect(normaliseAddress(MANIFESTS[kind].address, text)).toBe(url);
});

it("keeps a camera's query unless it has a password", () => {
  expect(normaliseCameraAddress('cam/webcam/?action=stream')).toBe('http://cam/webcam/?action=stream');
  expect(normaliseCameraAddress('cam/snap?user=a&pwd=b')).toBeNull();
});
