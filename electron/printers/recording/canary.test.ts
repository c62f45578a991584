/** Plants private values wherever a printer may have them, and looks for them in the recording. */
import { describe, expect, it } from 'vitest';
import { DRIVER_KINDS, type DriverKind } from '#shared/drivers/manifests.ts';
import { readJson } from '../../platform/json.ts';
import { eventually } from '../drivers/testing/open-driver.ts';
import type { Traffic } from '../drivers/traffic.ts';
import { connectRecorder } from './testing/record.ts';

const KEY = 'k7Qx2mZp';
const SERIAL = '01P09C471500932';
const PRINTER = 'Hopper Werkstatt';
const UPLOAD = 'Lovelace_ring-7k2m9x';
const FILE = 'Müller & Söhne Türschild.gcode';
/** Each of its words may stay in an error text. */
const PLAIN_FILE = 'front door cover';
const TOKEN = 'f3a91c07be5d4e62a8c4d1907b6e25fa';
const PASSWORD = 'Tr0ub4dor&3';
const USER = 'gwendolyn';
const HOST = 'quokka.fritz.box';
const IP = '192.168.77.143';
const IP_NUMBER = Buffer.from(IP.split('.').map(Number)).readUInt32LE();
const IPV6 = 'fe80::9c2b:44ff:fe71:d3a8';
const MAC = 'dc:a6:32:5e:91:b7';
const WIFI = 'Zebrafink 5G';
const MCU = '29001D000751313339383730';
const RFID = '5AE1C39B00000100';
const ACCOUNT = 3_917_442_861;
const OBJECT = 'Turing_badge.stl_id_0_copy_0';
const PICTURE = Buffer.from('\x89PNG a picture of the workshop and of whoever is in it').toString('base64');

const PLANTED = [
  KEY,
  FILE,
  PLAIN_FILE,
  TOKEN,
  PASSWORD,
  USER,
  HOST,
  IP,
  IPV6,
  MAC,
  WIFI,
  MCU,
  RFID,
  OBJECT,
  PICTURE,
];
const FRAGMENTS = [
  'Hopper',
  'Werkstatt',
  'Lovelace',
  '7k2m9x',
  'üller',
  'uller',
  'rschild',
  'quokka',
  'Zebrafink',
  'Turing',
  'Tulip',
  '"number":4713',
];
const NUMBERS = [
  String(IP_NUMBER),
  String(ACCOUNT),
  '77.143',
  '77,143',
  '9c2b',
  '5e:91',
  '5e-91',
  '471500932',
  'X117.25',
];

const spellings = (value: string) => [
  value,
  value.toUpperCase(),
  value.replace(/\W/g, '_'),
  encodeURIComponent(value),
  encodeURIComponent(encodeURIComponent(value)),
  new URLSearchParams({ '': value }).toString().slice(1),
  ...(['base64', 'base64url', 'hex'] as const).map((encoding) => Buffer.from(value).toString(encoding)),
];
const ALL_SPELLINGS = [...PLANTED, SERIAL, PRINTER].flatMap(spellings);

/** Added to every JSON answer, as by firmware that nobody has seen. */
const UNKNOWN_FIELDS = {
  zq: ALL_SPELLINGS,
  zr: ALL_SPELLINGS.map((value) => `Could not open ${value}, try again`),
  zs: [
    IP_NUMBER,
    IP_NUMBER | 0,
    ACCOUNT,
    String(ACCOUNT),
    IP.split('.').map(Number),
    MAC.replaceAll(':', '-'),
  ],
  zt: Object.fromEntries([FILE, TOKEN, HOST, IP, MAC, SERIAL, KEY, WIFI].map((name) => [name, { on: true }])),
  settings: { door: { code: 'Tulip9876', number: 4713 } },
  door_code: 'Tulip9876',
  zu: JSON.stringify({ password: PASSWORD, host: HOST }),
  zv: [KEY, SERIAL, TOKEN, IP, MAC, HOST, FILE].map((value) => ({ state: value, model: value, info: value })),
  users: { [USER]: { admin: true } },
  recent: [{ filename: `${PLAIN_FILE}.gcode` }],
};

const answer = (path: string, body: unknown, status = 200): Traffic => ({
  request: {
    method: 'GET',
    path,
    headers: { Authorization: `Digest username="${USER}", response="${TOKEN}"` },
  },
  ms: 1,
  status,
  headers: {
    'set-cookie': [`session=${TOKEN}`],
    'www-authenticate': `Digest realm="${HOST}", nonce="${TOKEN}"`,
    location: `http://${USER}:${encodeURIComponent(PASSWORD)}@${HOST}/${encodeURIComponent(FILE)}?apikey=${TOKEN}`,
  },
  body: Buffer.isBuffer(body) ? body : Buffer.from(JSON.stringify(body)),
});
const push = (message: unknown): Traffic => ({ ws: 'received', message: JSON.stringify(message) });
const report = (message: unknown): Traffic => ({
  mqtt: 'received',
  topic: `device/${SERIAL}/report`,
  message: JSON.stringify(message),
});

const KNOWN_PLACES: Record<DriverKind, readonly Traffic[]> = {
  moonraker: [
    answer('/printer/objects/query?configfile=settings', {
      result: {
        mcu: { serial: `/dev/serial/by-id/usb-Klipper_stm32f446xx_${MCU}-if00`, canbus_uuid: RFID },
        virtual_sdcard: { path: `/home/${USER}/printer_data/gcodes` },
        'gcode_macro notify_turing': { gcode: `RUN_SHELL_COMMAND PARAMS="https://${HOST}/bot${TOKEN}/send"` },
        mqtt: { address: HOST, username: USER, password: PASSWORD },
        network: { wlan0: { mac_address: MAC, ip_addresses: [{ address: IP }, { address: IPV6 }] } },
      },
    }),
    answer(`/server/files/metadata?filename=${encodeURIComponent(FILE)}`, {
      result: { filename: FILE, thumbnails: [{ data: PICTURE, relative_path: `.thumbs/${FILE}.png` }] },
    }),
    answer('/server/files/gcodes/part.gcode', Buffer.from('G1 X117.25 Y3\n'.repeat(100))),
    push({
      method: 'notify_status_update',
      params: [{ exclude_object: { excluded_objects: [OBJECT.toUpperCase()] } }],
    }),
    push({ method: 'notify_status_update', params: [{ exclude_object: { objects: [{ name: OBJECT }] } }] }),
    push({
      method: 'notify_gcode_response',
      params: [`// File opened:${FILE} Size:12`, `echo: ${PLAIN_FILE}`],
    }),
  ],
  octoprint: [
    answer('/api/settings', {
      api: { key: TOKEN },
      plugins: {
        telegram: { token: TOKEN, chats: { [ACCOUNT]: { title: USER } } },
        plug: [{ ip: IP, pw: PASSWORD }],
      },
      webcam: { streamUrl: `http://${USER}:${KEY}@[${IPV6}]:8080/?action=stream&pwd=${TOKEN}` },
      folder: { uploads: `C:\\Users\\${USER}\\OctoPrint` },
    }),
    answer(`/api/files/local/${USER}/${encodeURIComponent(FILE)}`, {
      path: `${USER}/${FILE}`,
      display: FILE,
      user: USER,
    }),
    push({
      current: { logs: ['Send: N7 G1 X117.25 Y3*41', `Recv: ${FILE} 4711`, `Send: M117 ${IP} ${WIFI}`] },
    }),
    answer('/api/plugin/cancelobject', { list: [{ object: OBJECT, cancelled: true }] }),
    push({ event: { type: 'ClientOpened', payload: { remoteAddress: `::ffff:${IP}` } } }),
  ],
  'elegoo-sdcp': [
    push({
      Attributes: { Name: PRINTER, MainboardID: SERIAL, MainboardIP: IP, MainboardMAC: MAC },
      Topic: `sdcp/attributes/${SERIAL}`,
    }),
    push({ Status: { PrintInfo: { Filename: FILE, TaskId: TOKEN } }, MainboardID: SERIAL }),
    push({
      Data: {
        Data: {
          HistoryDetailList: [
            { TaskName: `/local/${FILE}`, MD5: TOKEN, Thumbnail: `http://${IP}/thumbnail/${FILE}.png` },
          ],
          ErrData: [`/local/${PLAIN_FILE}.gcode`],
          VideoUrl: `${IP}:3031/video`,
        },
      },
    }),
  ],
  'elegoo-mqtt': [
    answer(`/system/info?X-Token=${KEY}`, { system_info: { sn: SERIAL } }),
    ...[
      { hostname: PRINTER, sn: SERIAL, ip: IP, mac: MAC },
      { history_task_list: [{ task_name: FILE, time_lapse_video_url: `video/${PLAIN_FILE}.mp4` }] },
    ].map((result): Traffic => ({
      mqtt: 'received',
      topic: `elegoo/${SERIAL}/1_PC_1234/api_response`,
      message: JSON.stringify({ id: 1, result }),
    })),
  ],
  prusalink: [
    answer('/api/v1/info', { hostname: HOST, location: WIFI, serial: SERIAL }),
    answer('/api/v1/job', {
      file: { name: 'MULLER~1.GCO', display_name: FILE, refs: { icon: '/thumb/s/usb/MULLER~1.GCO' } },
    }),
    answer(`/api/v1/files/local/${USER}/${encodeURIComponent(FILE)}`, {
      refs: { thumbnail: `/api/thumbnails/PrusaLink gcodes/${USER}/${FILE}.orig.png` },
    }),
    answer(
      `/api/thumbnails/PrusaLink%20gcodes/${USER}/${encodeURIComponent(FILE)}.orig.png`,
      Buffer.from(PICTURE, 'base64').fill(0xff, 0, 1),
    ),
    answer('/api/v1/cameras/snap', Buffer.from(PICTURE, 'base64').fill(0xff, 0, 1)),
    answer(
      '/api/v1/status',
      Buffer.from(`<html><h1>${HOST}</h1>No access for ${USER} from ${IP}</html>`),
      403,
    ),
  ],
  creality: [
    answer('/info', { mac: MAC.replaceAll(':', ''), sn: MCU }),
    push({ hostname: HOST, deviceName: PRINTER, printFileName: `/usr/data/printer_data/gcodes/${FILE}` }),
    push({ retGcodeFileInfo: { fileInfo: `/usr/data/printer_data/gcodes:${FILE}:4711:0.2:0:0:;` } }),
    push({ boxsInfo: { materialBoxs: [{ id: 1, sn: MCU }] } }),
  ],
  bambu: [
    report({ info: { command: 'get_version', module: [{ name: 'ams/0', sn: MCU }] } }),
    report({
      print: {
        net: { info: [{ ip: IP_NUMBER }] },
        ipcam: { rtsp_url: `rtsps://bblp:${KEY}@${IP}:322/streaming/live/1` },
        ams: { ams: [{ tray: [{ tag_uid: RFID, tray_uuid: TOKEN }] }] },
        task_id: String(ACCOUNT),
        subtask_name: PLAIN_FILE,
        gcode_file: `/data/${FILE}`,
        url: `https://${HOST}/${ACCOUNT}/${encodeURIComponent(FILE)}?Signature=${TOKEN}`,
      },
    }),
    report({ system: { command: 'get_access_code', access_code: KEY } }),
    { ftp: 'received', message: `227 Entering Passive Mode (${IP.replaceAll('.', ',')},195,80)` },
    { ftp: 'received', message: `550 ${FILE}: No such file` },
    report({ print: { command: 'project_file', url: `brtc://emmc/${FILE}`, subtask_id: ACCOUNT } }),
    report({ print: { command: 'project_file', url: `ftp://${FILE}.3mf` } }),
    report({ print: { command: 'project_file', url: `file:///userdata/model/history/${FILE}.3mf` } }),
    { ftp: 'sent', message: `RETR /cache/${PLAIN_FILE}.3mf` },
    {
      ftp: 'received',
      message: `150 Opening BINARY mode data connection for /cache/${PLAIN_FILE}.3mf (9 bytes).`,
    },
  ],
  flashforge: [
    answer('/detail', {
      detail: {
        name: PRINTER,
        location: WIFI,
        ipAddr: IP,
        macAddr: MAC,
        printFileName: FILE,
        flashRegisterCode: USER,
        polarRegisterCode: RFID,
        cameraStreamUrl: `http://${IP}:8080/?action=stream`,
      },
    }),
    answer('/gcodeList', { gcodeList: [FILE], gcodeListDetail: [{ gcodeFileName: `${PLAIN_FILE}.gcode` }] }),
  ],
};

function plant(payload: Buffer | string | undefined): Buffer | undefined {
  const json = readJson(payload ?? '');
  if (typeof json !== 'object') return payload === undefined ? undefined : Buffer.from(payload);
  return Buffer.from(JSON.stringify({ ...json, ...UNKNOWN_FIELDS }));
}

function leaksIn(text: string): string[] {
  const lower = text.toLowerCase();
  return [...ALL_SPELLINGS, ...FRAGMENTS, ...NUMBERS].filter((value) => lower.includes(value.toLowerCase()));
}

describe.each(DRIVER_KINDS)('a recording of %s', (kind) => {
  it('contains nothing private, and still tells what went wrong', async () => {
    let raw = '';
    let extra = KNOWN_PLACES[kind];
    const { printer, reports, record, print } = await connectRecorder(
      kind,
      { secret: KEY, identity: SERIAL, name: PRINTER },
      (traffic) => {
        const planted = (
          'request' in traffic
            ? { ...traffic, body: plant(traffic.body) }
            : { ...traffic, message: plant(traffic.message) }
        ) as Traffic;
        const all = [planted, ...extra];
        extra = [];
        for (const exchange of all) raw += String('request' in exchange ? exchange.body : exchange.message);
        return all;
      },
    );
    const recording = record();
    await print(UPLOAD);
    printer.fail({ kind: 'other', code: '', text: `Move out of range in ${UPLOAD} on ${PRINTER}` });
    await eventually(() => reports.at(-1)?.outcome).not.toBeNull();
    recording.stop();
    const text = await recording.text;

    expect(leaksIn(raw)).toEqual(expect.arrayContaining([...ALL_SPELLINGS, 'Lovelace', String(IP_NUMBER)]));
    expect(leaksIn(text)).toEqual([]);
    expect(text).toMatch(/Could not open <[a-z]+-\d+>\.gcode, try again/);
    expect(text).toMatch(/"(printing|running)"/i);
  });
});
