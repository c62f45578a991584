/** Reads the description of an RTSP stream (RFC 8866, and RFC 2326, appendix C). */
import { DriverError } from '../drivers/driver.ts';

/** Codecs that people know by another name, and those whose payload type needs no name (RFC 3551). */
const CODECS = new Map(
  Object.entries({ H265: 'H.265', JPEG: 'MJPEG', 26: 'MJPEG', 32: 'MPEG-2', 33: 'MPEG-TS' }),
);

function resolveControl(section: string, base: string): string {
  const control = /^a=control: *([!-~]+)/m.exec(section)?.[1] ?? '*';
  if (control === '*') return base;
  // Cameras expect it to be appended, even after a query.
  return /^rtsps?:/i.test(control) ? control : `${base.replace(/\/$/, '')}/${control}`;
}

/** Finds the H.264 track. Throws `unsupportedFile` with the name of the codec if the video is in another. */
export function findVideo(sdp: string, base: string) {
  const [session = '', ...media] = sdp.split(/^m=/m);
  const videos = media.filter((section) => section.startsWith('video '));
  const video = videos.find((section) => /^a=rtpmap:\d+ H264\//im.test(section));
  if (video === undefined) {
    const [, type, name = type] =
      /^video \S+ \S+ (\d{1,3})(?:[^]*?^a=rtpmap:\d+ ([\w.-]{1,20})\/)?/m.exec(videos[0] ?? '') ?? [];
    if (name === undefined) throw new DriverError('badResponse', 'no video');
    throw new DriverError('unsupportedFile', CODECS.get(name.toUpperCase()) ?? name);
  }
  const sets = /sprop-parameter-sets=([\w+/=,]+)/i.exec(video)?.[1]?.split(',') ?? [];
  return {
    streamUrl: resolveControl(session, base),
    trackUrl: resolveControl(video, base),
    parameterSets: sets.map((set) => Buffer.from(set, 'base64')),
  };
}
