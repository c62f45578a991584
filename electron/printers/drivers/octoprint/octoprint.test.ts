import { describe, expect, it, onTestFinished } from 'vitest';
import { serveOctoPrint } from './simulator/octoprint.ts';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { describeDriverContract, openDriver } from '../testing/contract.ts';
import { cameraOf, connectOctoPrint } from './octoprint.ts';

const subject = { connect: connectOctoPrint, format: 'gcode', identity: false, history: true } as const;
describeDriverContract('OctoPrint 1.11', { ...subject, serve: serveOctoPrint });
describeDriverContract('OctoPrint 2.0 without its socket', {
  ...subject,
  serve: (printer, options) => serveOctoPrint(printer, { ...options, version: '2.0.0rc3', push: false }),
});

describe('OctoPrint', () => {
  it('reports pushed changes without waiting for a poll', async () => {
    const running = await servePrinter(serveOctoPrint, { tickMs: 0, printMs: 1000 });
    onTestFinished(() => running.close());
    const { printer } = running;
    const { reported } = await openDriver(connectOctoPrint, running, { pollMs: 3_600_000 });
    printer.store('a.gcode');
    printer.start('a.gcode');
    await reported({ state: 'printing' });
    printer.advance(250);
    await reported({ progress: 0.25 });
    printer.halt();
    await reported({ state: 'error', file: 'a.gcode', outcome: 'failed', progress: 0.25 });
  });

  it.each([
    ['/webcam/?action=stream', { kind: 'mjpeg', url: 'http://octopi/webcam/?action=stream' }],
    ['webrtc://octopi/camera', { kind: 'snapshot', url: 'http://octopi:8080/still' }],
    ['/hls/stream.m3u8', { kind: 'snapshot', url: 'http://octopi:8080/still' }],
  ])('finds the camera if the stream is %s', (streamUrl, expected) => {
    const webcam = { webcamEnabled: true, streamUrl, snapshotUrl: 'http://127.0.0.1:8080/still' };
    expect(cameraOf(webcam, new URL('http://octopi/'))).toEqual(expected);
  });
});
