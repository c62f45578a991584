/** The keyframe decoder against x264's encoder and FFmpeg's decoder. */
import { decode } from 'jpeg-js';
import { describe, expect, it } from 'vitest';
import { decodeKeyframe, type Picture } from '../../../printers/cameras/h264/keyframe.ts';
import { toJpeg } from '../../../printers/cameras/h264/to-jpeg.ts';
import { splitPictures } from '../../../printers/cameras/testing/annex-b.ts';
import { lacksServer } from '../../support/real-server.ts';
import { ffmpeg } from './ffmpeg.ts';

/** Edges, gradients and noise, in a size that needs cropping. */
const SOURCE = '-f lavfi -i testsrc2=s=330x186[a];mandelbrot=s=166x186,noise=alls=30:allf=t[b];[a][b]overlay';
/** Twelve keyframes, from the finest quantiser to the coarsest. */
const ZONES = Array.from({ length: 12 }, (_, n) => `${n},${n},q=${1 + Math.round(4.5 * n)}`).join('/');
const LIST = Array.from({ length: 16 }, (_, n) => 8 + 3 * n).join();

function toI420({ planes, crop }: Picture): Buffer {
  const rows = planes.flatMap(({ samples, stride, origin }, index) => {
    const [width, height] = index === 0 ? [crop.width, crop.height] : [crop.width / 2, crop.height / 2];
    return Array.from({ length: height }, (_, y) => samples.subarray(origin + y * stride).subarray(0, width));
  });
  return Buffer.concat(rows);
}

describe.skipIf(lacksServer('ffmpeg'))('the keyframe decoder', () => {
  it.each([
    ['Baseline', 'baseline', `zones=${ZONES}`],
    ['Main', 'main', `zones=${ZONES}`],
    ['High', 'high', `zones=${ZONES}`],
    ['High with CAVLC', 'high', `zones=${ZONES}:cabac=0`],
    ['slices that begin in mid-row', 'high', 'slice-max-mbs=29:chroma-qp-offset=5'],
    ['slices with CAVLC', 'high', 'slice-max-mbs=29:cabac=0'],
    ['the default scaling lists', 'high', 'cqm=jvt:crf=10'],
    ['scaling lists of its own', 'high', `cqm4iy=${LIST}:cqm8i=${Array(4).fill(LIST).join()}`],
    ['uncoded macroblocks', 'high', 'qp=1:psy=0:subme=9'],
    ['uncoded macroblocks with CAVLC', 'high', 'qp=1:psy=0:subme=9:cabac=0'],
    ['keyframes that are not IDR', 'high', 'keyint=4:open-gop=1:bframes=3:b-adapt=0:scenecut=0'],
  ])('gives the same samples as FFmpeg for %s', (_, profile, params) => {
    const stream = ffmpeg(
      `${SOURCE} -frames:v 12 -pix_fmt yuv420p -profile:v ${profile} -x264-params keyint=1:${params} -f h264 -`,
    );
    const expected = ffmpeg(
      '-skip_loop_filter all -f h264 -i - -vf select=eq(pict_type\\,I) -vsync 0 -f rawvideo -',
      stream,
    );
    const actual = Buffer.concat(splitPictures(stream).map((units) => toI420(decodeKeyframe(units))));
    expect([actual.length, actual.findIndex((sample, n) => sample !== expected[n])]).toEqual([
      expected.length,
      -1,
    ]);
  });

  it.each([
    ['4:4:4', '-pix_fmt yuv444p'],
    ['10-bit', '-pix_fmt yuv420p10le'],
    ['interlaced', '-pix_fmt yuv420p -x264-params interlaced=1'],
  ])('says that it cannot decode %s', (unsupported, options) => {
    const [units] = splitPictures(ffmpeg(`-f lavfi -i testsrc2=s=64x64 -frames:v 1 ${options} -f h264 -`));
    expect(() => decodeKeyframe(units!)).toThrow(expect.objectContaining({ unsupported }));
  });

  it.each([
    ['BT.601', '-pix_fmt yuv420p'],
    ['BT.709', '-vf scale=out_color_matrix=bt709 -colorspace bt709 -pix_fmt yuv420p'],
    ['the full range', '-pix_fmt yuvj420p'],
  ])('keeps the colours of %s', (_, options) => {
    const [units] = splitPictures(
      ffmpeg(`-f lavfi -i color=0x20c040:s=96x64,format=rgb24 -frames:v 1 ${options} -f h264 -`),
    );
    const { width, height, data } = decode(toJpeg(decodeKeyframe(units!), 32));
    expect([width, height]).toEqual([32, 21]);
    expect([0x20, 0xc0, 0x40].map((value, n) => Math.abs(data[n]! - value) <= 4)).toEqual([true, true, true]);
  });
});
