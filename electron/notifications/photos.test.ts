import { expect, it } from 'vitest';
import { itemBase } from '#shared/attention/item.ts';
import type { PrinterFault } from '#shared/contract/printer-status.ts';
import type { Channel } from '#shared/domain/notifications/schema.ts';
import { type Event, toMessage } from './messages.ts';
import { type PhotoPorts, sendWithPhoto } from './photos.ts';

const PICTURE = { type: 'image/jpeg', bytes: Buffer.from('a bed') } as const;
const CHANNEL = { kind: 'ntfy', settings: { photos: true } } as Channel;
const PORTS: PhotoPorts = {
  photo: () => Promise.resolve(null),
  picture: () => Promise.resolve(PICTURE),
  platePicture: () => null,
  withSender: () => Promise.resolve(),
};

async function sentForPause(fault: PrinterFault | null) {
  const printer = { id: 'X1', name: 'X1' };
  const item = {
    ...itemBase('paused', 'trouble', { type: 'printer', ...printer }),
    action: 'resume',
    fault,
    print: null,
  } as const;
  const event: Event = { id: '1', at: Date.now(), type: 'printer.attention', data: { printer, item } };
  const sent: { text: string; bytes: Uint8Array | undefined }[] = [];
  await sendWithPhoto(
    PORTS,
    CHANNEL,
    {
      send: ({ text }, photo) => {
        sent.push({ text, bytes: photo?.bytes });
        return Promise.resolve();
      },
    },
    event,
    toMessage(event, 'Shop', 'de'),
  );
  return sent;
}

it('names and shows what a printer has paused for', async () => {
  const sent = await sentForPause({ kind: 'attention', code: '0500-806E', text: '', finding: 'objectOnBed' });
  expect(sent.map(({ bytes }) => bytes)).toEqual([PICTURE.bytes]);
  expect(sent[0]?.text).toContain('einen Gegenstand auf dem Druckbett erkannt. (0500-806E)');
});

it('takes no picture of an ordinary pause', async () => {
  expect(await sentForPause(null)).toMatchObject([{ bytes: undefined }]);
});
