/** Serves a simulated printer as a FlashForge in LAN mode: the HTTP API, the answer to a search, and the camera. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { z } from 'zod';
import { sendFrames } from '../../../simulator/mjpeg.ts';
import type { SimulatedPrinter, StartResult } from '../../../simulator/printer.ts';
import {
  createHttpServer,
  type HttpCall,
  listen,
  type PrinterServer,
  readUpload,
  type ServerOptions,
  storeUpload,
} from '../../../simulator/server.ts';
import { Firmware, type FirmwareOptions } from './firmware.ts';
import { Control, jobInHeaders, Login, NoFields, readJob } from './requests.ts';

export type FlashForgeOptions = ServerOptions & FirmwareOptions;

interface FlashForgeServer extends PrinterServer {
  readonly firmware: Firmware;
  /** The requests that no source shows. They were refused, and a test should expect none. */
  readonly violations: readonly string[];
  /** The path of each request, or for `/control` its command. */
  readonly requests: readonly string[];
  /** Replaces fields of `/detail`. */
  overrides: Readonly<Record<string, unknown>>;
  isInLanMode: boolean;
  listsFiles: boolean;
}

type Answer = Readonly<{ code: number; message: string }>;

const SUCCESS = { code: 0, message: 'Success' };
const refusal = (code: number, message: string): Answer => ({ code, message });
const BUSY = refusal(2, 'Printer is busy');
/** The codes are those of Orca-Flashforge. No source has the firmware's wording for these. */
const START_ANSWERS: Readonly<Record<StartResult, Answer>> = {
  started: SUCCESS,
  ignored: SUCCESS,
  busy: BUSY,
  notReady: BUSY,
  fileMissing: refusal(3, 'File not found'),
};
const MAX_REMEMBERED = 1000;
const FRAME_MS = 500;

export async function serveFlashForge(
  printer: SimulatedPrinter,
  options: FlashForgeOptions,
): Promise<FlashForgeServer> {
  const firmware = new Firmware(printer, options);
  const violations: string[] = [];
  const requests: string[] = [];
  const state = { overrides: {}, isInLanMode: true, listsFiles: true };
  const camera = options.camera && (await listen(createCamera(options.camera), printer, 0));
  const cameraStreamUrl = camera ? `http://${printer.address}:${camera.port}/?action=stream` : '';

  function note(list: string[], entry: string) {
    if (list.push(entry) > MAX_REMEMBERED) list.shift();
  }

  function refuseLogin(login: unknown): Answer | null {
    const { serialNumber, checkCode } = Login.parse(login);
    if (!state.isInLanMode) return refusal(-2, 'Lan mode error');
    const isRight = serialNumber === options.identity && checkCode === options.secret;
    return isRight ? null : refusal(1, 'Access code is different');
  }

  async function upload(call: HttpCall): Promise<Answer> {
    const job = readJob(jobInHeaders(call.headers), firmware.isOld);
    const printNow = z.enum(['true', 'false']).parse(call.headers.printnow) === 'true';
    const { name, content } = await readUpload(call, 'gcodeFile');
    z.literal(String(content.length)).parse(call.headers.filesize);
    if (printer.active !== null) return BUSY;
    if (storeUpload(printer, name, content) !== 'stored') return refusal(-1, 'No space left');
    firmware.uploaded(name, job);
    return printNow ? START_ANSWERS[firmware.start(name, job)] : SUCCESS;
  }

  function answer(path: string, fields: Record<string, unknown>): object {
    if (path === '/printGcode') {
      const { fileName, ...job } = fields;
      return START_ANSWERS[firmware.start(z.string().parse(fileName), readJob(job, firmware.isOld))];
    }
    if (path === '/control') {
      const { payload } = Control.parse(fields);
      note(requests, payload.cmd);
      firmware.execute(payload);
      return SUCCESS;
    }
    NoFields.parse(fields);
    if (path === '/detail')
      return { ...SUCCESS, detail: { ...firmware.detail(), cameraStreamUrl, ...state.overrides } };
    if (path === '/gcodeList' && !state.listsFiles) return refusal(-1, 'Unknown request');
    if (path === '/gcodeList')
      return { ...SUCCESS, gcodeList: [...printer.files.keys()].reverse().slice(0, 10) };
    z.literal('/product').parse(path);
    return { ...SUCCESS, product: { lightCtrlState: Number(firmware.model.endsWith('Pro')) } };
  }

  async function handle(call: HttpCall): Promise<object> {
    const { method, url, headers, body } = call;
    z.literal('POST').parse(method);
    if (url.pathname !== '/control') note(requests, url.pathname);
    if (url.pathname === '/uploadGcode')
      return (
        refuseLogin({ serialNumber: headers.serialnumber, checkCode: headers.checkcode }) ?? upload(call)
      );
    const { serialNumber, checkCode, ...fields } = z.looseObject({}).parse(JSON.parse(body.toString()));
    return refuseLogin({ serialNumber, checkCode }) ?? answer(url.pathname, fields);
  }

  const server = createHttpServer(async (call) => {
    const body = await handle(call).catch((error: unknown) => {
      note(violations, `${call.method} ${call.url.pathname}: ${String(error)}`);
      return refusal(-1, 'Parameter is error.');
    });
    return { status: 200, body };
  });
  const http = await listen(server, printer, options.port);
  const announce = () =>
    printer.hasMains && printer.hasNetwork ? announcement(options, firmware.pid, state.isInLanMode) : null;
  const udp = createSocket('udp4').bind(0, printer.address);
  udp.on('message', (_, from) => {
    const bytes = announce();
    if (bytes !== null) udp.send(bytes, from.port, from.address, () => undefined);
  });
  await once(udp, 'listening');
  let closing: Promise<unknown> | undefined;

  return Object.assign(state, {
    url: `http://${printer.address}:${http.port}?discovery=${udp.address().port}`,
    responders: [
      { port: 19_000, group: '225.0.0.9', answer: announce },
      { port: 48_899, answer: announce },
    ],
    firmware,
    violations,
    requests,
    async close() {
      await (closing ??= Promise.all([http.close(), camera?.close(), once(udp.close(), 'close')]));
    },
  });
}

function announcement({ name, identity }: ServerOptions, pid: number, isInLanMode: boolean): Buffer {
  const bytes = Buffer.alloc(276);
  bytes.write(name, 0, 127);
  bytes.writeUInt16BE(8899, 0x84);
  bytes.writeUInt16BE(0x2b71, 0x86);
  bytes.writeUInt16BE(pid, 0x88);
  bytes.writeUInt16BE(0x5a02, 0x8c);
  bytes.writeUInt16BE(8898, 0x8e);
  bytes.writeUInt8(Number(isInLanMode), 0x90);
  bytes.write(identity, 0x92, 127);
  return bytes;
}

function createCamera(picture: () => Uint8Array) {
  return createServer((_, response) => {
    response.writeHead(200, { 'content-type': 'multipart/x-mixed-replace;boundary=frame' });
    sendFrames(response, picture, '--frame', FRAME_MS);
  });
}
