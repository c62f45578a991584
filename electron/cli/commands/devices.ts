/** `devices`: tablets, phones and scripts that use this workstation over HTTPS. */
import type { Command } from 'commander';
import type { DeviceAdded, DeviceList } from '../../../shared/contract/devices.ts';
import type { CliContext } from '../context.ts';
import { formatTable, formatTime, escapeText } from '../format.ts';

export function addDeviceCommands(program: Command, { api, print }: CliContext): void {
  const devices = program.command('devices').description('Manage access from tablets and other devices.');

  devices
    .command('list')
    .description('List the devices with access to this workstation.')
    .action(async () => {
      const result = await api().devices();
      print(result, formatDevices(result));
    });

  devices
    .command('add <name>')
    .description('Add a device and show its access link.')
    .action(async (name: string) => {
      const result = await api().addDevice(name);
      print(result, formatDeviceAdded(result));
    });

  devices
    .command('remove <name>')
    .description("Revoke a device's access immediately.")
    .action(async (name: string) => {
      const result = await api().removeDevice(name);
      print(result, `Removed device ${escapeText(result.removed)}.\n`);
    });
}

export function formatDevices({ lan, devices }: DeviceList): string {
  const access =
    lan === null
      ? 'Device access is off. To turn it on, restart the workstation with --lan-http.\n'
      : `Address: ${escapeText(lan.origins.join(', '))}\nCertificate SHA-256: ${escapeText(lan.fingerprint)}\n`;
  if (devices.length === 0) return `No devices found.\n\n${access}`;
  const rows = formatTable(
    [
      { title: 'DEVICE', cell: ({ name }) => name },
      { title: 'ADDED', cell: ({ createdAt }) => formatTime(createdAt / 1000) },
      { title: 'LAST USED', cell: ({ lastUsedDay }) => lastUsedDay ?? 'never' },
    ],
    devices,
  );
  return `${rows}\n${access}`;
}

export function formatDeviceAdded({ device, token, url, lan }: DeviceAdded): string {
  const others = lan.origins.slice(1);
  const alternatives =
    others.length === 0 ? '' : `\nThe same token also works at ${escapeText(others.join(', '))}.\n`;
  return `Added device ${escapeText(device.name)}. Open this link on the device:

  ${escapeText(url)}
${alternatives}
The browser will warn about the certificate. Check that its SHA-256 fingerprint is:

  ${escapeText(lan.fingerprint)}

For API requests, send: Authorization: Bearer ${escapeText(token)}
The token is shown only once. Anyone who has it can use the console until you run "printraft devices remove".
`;
}
