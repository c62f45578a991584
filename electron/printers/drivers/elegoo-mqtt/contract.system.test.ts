import { expect, onTestFinished } from 'vitest';
import { elegooMqtt } from '#shared/drivers/elegoo-mqtt.ts';
import { describeDriverContract } from '../testing/contract.ts';
import { connectElegooMqtt } from './elegoo-mqtt.ts';
import { serveElegooMqtt } from './simulator/elegoo-mqtt.ts';

describeDriverContract('Centauri Carbon 2', {
  connect: connectElegooMqtt,
  async serve(printer, options) {
    const server = await serveElegooMqtt(printer, options);
    onTestFinished(() => expect(server.firmware.violations).toEqual([]));
    return server;
  },
  format: 'gcode',
  identity: true,
  lacks: elegooMqtt.lacks,
});
