/** The settings for slicers and Spoolman clients. */
export const integrations = {
  title: 'Slicers and Spoolman clients',
  description: 'Keys work on every computer. Network access applies to this one only.',
  lan: 'Network access',
  lanDescription:
    'Lets slicers and Spoolman clients on other devices connect. They use unencrypted HTTP, so turn this on only in a network you trust.',
  changePort: 'Change HTTP port',
  portDescription: 'The port is part of the address, so update your slicers and Spoolman clients afterwards.',
  localOnly: 'Network access is off, so the address works only on this computer.',
  nameHint: 'Shown in the activity log and under API tokens.',
  printer: 'Printer',
  noPrinter: 'None',
  printerHint:
    'For Moonraker, choose its printer. Filament is then counted only once, and the address cannot edit your stock.',
  address: { name: 'Address', copy: 'Copy address', copied: 'Address copied' },
  key: { name: 'API key', copy: 'Copy API key', copied: 'API key copied' },
  slicer: {
    name: 'Send from PrusaSlicer, OrcaSlicer or Cura',
    connect: 'Connect a slicer',
    before: 'The slicer gets a key that can only add files and jobs.',
    submit: 'Show address and key',
    after:
      'In your slicer, add a printer with the host type OctoPrint and paste these. The key will not be shown again.',
  },
  spoolman: {
    name: 'Share spools with Moonraker or Home Assistant',
    connect: 'Connect a Spoolman client',
    before: 'The program gets an address that can only read and change filament and spools.',
    submit: 'Show address',
    after:
      'Paste this as the Spoolman server: for Moonraker, under [spoolman] in moonraker.conf. It contains a key and will not be shown again.',
  },
} as const;
