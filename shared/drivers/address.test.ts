import { expect, it } from 'vitest';
import { normaliseAddress, parseCameraAddress } from './address.ts';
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

it.each([
  ['rtsp://Cam:554/live#top', 'rtsp://cam/***', 'live', undefined],
  ['rtsps://nvr:7441/aB3xToken', 'rtsps://nvr:7441/***', 'aB3xToken', undefined],
  [
    'http://cam/snap.cgi?loginuse=ada&loginpas=x',
    'http://cam/***',
    'snap.cgi?loginuse=ada&loginpas=x',
    undefined,
  ],
  ['http://cam?password=$&!(ä) \r\nx', 'http://cam?***', 'password=$&!(%C3%A4)%20%0D%0Ax', undefined],
  ['rtsp://cam:8554/live?pwd=p@ss', 'rtsp://cam:8554/***', 'live?pwd=p@ss', undefined],
  ['rtsp://cam/user=ada&password=x.sdp?real', 'rtsp://cam/***', 'user=ada&password=x.sdp?real', undefined],
  ['http://cam/***', 'http://cam/***', undefined, undefined],
  ['http://cam?***', 'http://cam?***', undefined, undefined],
  ['rtsp://ada:p%40ss@cam:8554/live', 'rtsp://cam:8554/***', 'live', 'ada:p@ss'],
  ['rtsps://ada:10%/#@:x@cam/live', 'rtsps://cam/***', 'live', 'ada:10%/#@:x'],
  ['https://ada:p@s=s@[::1]/?to=a@b.example', 'https://[::1]/***', '?to=a@b.example', 'ada:p@s=s'],
  ['http://ada@cam', 'http://cam', undefined, 'ada:'],
])('keeps no password or token in the camera address %j', (text, url, path, login) => {
  expect(parseCameraAddress(text)).toEqual({ url, path, login });
});

it.each([
  'http://cam/other?***',
  'http://cam***',
  'ftp://cam/a?b',
  'http://cam:70000',
  'http://cäm:81/?pwd=p@ss',
  'rtsp://ada:12/3@cam/live',
])('refuses the camera address %s', (text) => expect(parseCameraAddress(text)).toBeNull());
