import { expect, it } from 'vitest';
import { normaliseAddress, normaliseCameraAddress, splitLogin } from './address.ts';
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

it.each([
  ['rtsp://Cam:554/live?channel=1', 'rtsp://cam/live?channel=1', undefined],
  ['rtsp://ada:p%40ss@cam:8554/live', 'rtsp://cam:8554/live', 'ada:p@ss'],
  ['rtsps://ada:10%/#@:x@cam/live', 'rtsps://cam/live', 'ada:10%/#@:x'],
  ['rtsp://cam/user=ada_password=x_channel=1', null, undefined],
])('keeps no password in the address %s', (text, expected, login) => {
  const split = splitLogin(text);
  expect([normaliseCameraAddress(split.address), split.login]).toEqual([expected, login]);
});
