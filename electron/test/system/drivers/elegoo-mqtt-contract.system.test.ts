import { expect, onTestFinished } from 'vitest';
import { elegooMqtt } from '#shared/drivers/elegoo-mqtt.ts';
import { describeDriverContract } from '../../../printers/drivers/testing/contract.ts';
import { connectElegooMqtt } from '../../../printers/drivers/elegoo-mqtt/elegoo-mqtt.ts';
import { serveElegooMqtt } from '../../../printers/drivers/elegoo-mqtt/simulator/elegoo-mqtt.ts';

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
