import { Channel, ChannelFrame } from '../channel.ts';
import { decodeBody, encodeFrame, HEADER_BYTES } from '../frames.ts';

/** Connects one channel of each node in memory. Frames are encoded as on a socket, and take 1 ms. */
export class ChannelNetwork {
  /** Delete a node to switch it off. */
  readonly online = new Map<string, Channel>();
  /** Sees every frame as it is sent, and may replace it, or drop it by returning null. */
  intercept: (frame: ChannelFrame, from: string, lane: 'main' | 'bulk') => ChannelFrame | null = (frame) =>
    frame;

  open(self: string): Channel {
    const send = (to: string, frame: ChannelFrame, lane: 'main' | 'bulk' = 'main') => {
      const decoded = decodeBody(encodeFrame(this.intercept(frame, self, lane)).subarray(HEADER_BYTES));
      if (!decoded.ok) throw new Error('The frame cannot be decoded.');
      if (decoded.value !== null)
        setTimeout(() => this.online.get(to)?.receive(self, ChannelFrame.parse(decoded.value)), 1);
    };
    const channel = new Channel('test', {
      self,
      connected: () => new Set([...this.online.keys()].filter((peer) => peer !== self)),
      send,
      sendBulk: (to, frame) => Promise.resolve().then(() => send(to, frame, 'bulk')),
    });
    this.online.set(self, channel);
    return channel;
  }
}
