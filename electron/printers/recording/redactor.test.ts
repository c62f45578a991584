import { expect, it } from 'vitest';
import { Redactor } from './redactor.ts';

function redact(value: unknown, secret = 'k7Qx2mZp') {
  const redactor = new Redactor({
    secret,
    url: 'http://10.0.0.7',
    identity: '01P09C471500932',
    name: 'Printer',
  });
  redactor.value(value);
  redactor.restart();
  return redactor.value(value);
}

it.each([
  { message: 'Heater extruder not heating at expected rate' },
  { message: "MCU 'mcu' shutdown: Timer too close" },
  { params: ['!! Move out of range: 250.000 0.000 -3.200 [0.000]', '!! Must home axis first'] },
  { logs: ['Recv: Error:Thermal Runaway, system stopped! Heater_ID: bed', 'Recv: ok T:210.3 /210.0'] },
  { reason: 'mqtt message verify failed [0300-400C] at 12:04:59' },
  { gcode_state: 'FROBNICATING', print_error: 50348044, hms: [{ attr: 117448704, code: 131073 }] },
  { tray_type: 'PAHT-CF', tray_color: 'FF6F1EFF', tray_info_idx: 'GFN04', tag_uid: '0000000000000000' },
  { module: [{ name: 'n3s/129', sw_ver: '01.08.02.00', product_name: 'Bambu Lab Z9 Ultra' }] },
  { result: { objects: ['AFC_stepper lane1', 'filament_switch_sensor runout', 'qidi_widget'] } },
  { storage: { path: '/usb/', name: 'usb', free_space: 27429449728 }, printer: { flux_level: 0.25 } },
  { id: 250_001, method: 6000, result: { machine_status: { sub_status: 2075 } } },
  { printStartTime: 1785991119, historyList: [{ id: 1785991119, usagematerial: 123456, usagetime: 200000 }] },
  { modelVersion: 'printer hw ver:;DWIN sw ver:1.3.3.46;', color: '#0ff6f1e', nozzleTemp: '219.980000' },
  { Status: { TimeLapseStatus: 0, CurrenCoord: '202.00,264.50,24.59', PrintInfo: { TotalTicks: 180000 } } },
  { profile: { vendor: 'Prusa Research', model: 'Original Prusa i3 MK3S+' }, original: 'PrusaLink I3MK3S' },
  ['Generic RepRap Printer', 'Centauri Carbon 2', 'AD5X', 'CR-K1 Max', 'F008'].map((model) => ({ model })),
])('keeps %j', (value) => {
  expect(redact(value)).toEqual(value);
});

it('gives a name one placeholder, even before it is known to be a name', () => {
  expect(
    redact([
      'Unable to open FRONT_DOOR, sent by Ada',
      { subtask_name: 'front door', url: 'ftp:///front%20door.gcode.3mf', path: '/usb/front door.bgcode' },
      { filename: 'other.gcode' },
    ]),
  ).toEqual([
    'Unable to open <name-2>, sent by <text-1>',
    { subtask_name: '<name-2>', url: 'ftp:///<name-2>.gcode.3mf', path: '/usb/<name-2>.bgcode' },
    { filename: '<file-1>.gcode' },
  ]);
});

it.each(['spoolnas:7912', 'spools.example.fr', '203.0.113.7'])(
  'removes the server %s, but not a version',
  (server) => {
    expect(redact({ server: '2.0.0rc3', spoolman: { server } })).toEqual({
      server: '2.0.0rc3',
      spoolman: { server: 'host-2.example' },
    });
  },
);

it("keeps the model's part of a serial number, and tells tags apart", () => {
  expect(redact([{ sn: '01P09C471500932' }, { tag_uid: '5AE1C39B' }, { tag_uid: '77E1C39B' }])).toEqual([
    { sn: '01PSERIAL000001' },
    { tag_uid: 'AAAA0001' },
    { tag_uid: 'AAAA0002' },
  ]);
});

it.each(['12345678', '4711', 'open the door', 'maker:heater'])(
  'removes the key %s, which looks harmless',
  (key) => {
    const password = key.replace('maker:', '');
    const text = JSON.stringify(
      redact({ zq: `Wrong: ${password}`, temp: Number(key) || 0, zr: [password] }, key),
    );
    expect(text).not.toContain(password);
  },
);

it('removes the logins of printers that it was not told', () => {
  const values = {
    serialNumber: 'SNMOMC9900728',
    checkCode: '0a1b2c3d',
    'X-Token': '123456',
    MainboardID: '4c2a1f900103147000001c0000000000',
  };
  const text = JSON.stringify(redact({ ...values, zq: Object.values(values).join(' ') }));
  for (const value of Object.values(values)) expect(text).not.toContain(value);
});

it('keeps only the known makers and models in what a person has typed', () => {
  expect(redact({ profile: { model: 'Northwind Dental MK3S', vendor: 'Green Design' } })).toEqual({
    profile: { model: '<text-1> <text-2> MK3S', vendor: '<text-3> <text-4>' },
  });
});

it.each([
  ...['brand', 'manufacturer', 'vendor_name', 'material', 'tray_type', 'printer_type', 'firmware_name'].map(
    (field) => ({ [field]: 'Northwind' }),
  ),
  { filament: { name: 'Northwind blue' } },
  { type: 'Northwind Dental', firmware: 'Marlin for Northwind' },
])('removes the typed name from %j', (value) => {
  expect(JSON.stringify(redact(value))).not.toContain('Northwind');
});

it.each(['http://cam/snap?loginpas=4711', '/webcam/?code=4711', 'rtsp://cam/live?4711'])(
  'removes the whole query of the address %s',
  (stream_url) => {
    expect(JSON.stringify(redact({ stream_url }))).not.toContain('4711');
  },
);

it('keeps no variable, whatever its name and value', () => {
  const variables = {
    code: 'Tulip9876',
    state: 'Tulip',
    door: 4711,
    hint: 'green 4711',
    pad: [47, 11],
    info: 'c0ffee',
  };
  const macro = {
    ...Object.fromEntries(Object.entries(variables).map(([name, value]) => [`variable_${name}`, value])),
    variable_tulip: true,
    gcode: '\nSET_PIN PIN=door\n  M117 green 4711',
  };
  const status = {
    configfile: { settings: { 'gcode_macro door': macro }, config: { 'gcode_macro DOOR': macro } },
    'gcode_macro DOOR': variables,
    save_variables: { variables },
  };
  const others = [
    { plugins: { door: variables }, scripts: { gcode: { afterPrintDone: 'M117 green 4711' } } },
    { spool: { extra: variables } },
    { script: 'SAVE_VARIABLE VARIABLE=door VALUE=4711' },
    { door_code: 'Tulip9876', alarm_mode: 'Tulip', lock_type: 'Tulip' },
  ];
  expect(JSON.stringify(redact([{ status }, ...others]))).not.toMatch(/tulip|9876|47|green|c0ffee|true/i);
});

it('keeps the settings that a driver reads, and the commands of a macro', () => {
  const extruder = { nozzle_diameter: 0.4, max_temp: 300 };
  const settings = { extruder: { ...extruder, pid_kp: 21.5 }, 'gcode_macro park': { gcode: '\nG28 X\nM84' } };
  expect(redact({ settings })).toEqual({
    settings: { extruder: { ...extruder, pid_kp: null }, 'gcode_macro park': { gcode: 'G28\nM84' } },
  });
});

it('tells the owner’s settings from a driver’s requests', () => {
  const path = '/printer/objects/query?configfile=settings';
  expect(new Redactor({ secret: '', url: 'http://10.0.0.7', identity: null, name: null }).path(path)).toBe(
    path,
  );
  const kept = { params: { config: { printer_check: true } }, plugins: { cancelobject: {} } };
  expect(redact(kept)).toEqual(kept);
  expect(redact({ result: { config: { door: { code: 4711 } } } })).toEqual({
    result: { config: { door: { code: null } } },
  });
});
