/** A two-way text channel to the workstation. */
export type Channel = Readonly<{
  send: (text: string) => void;
  /** The listener is not called after this. */
  close: () => void;
}>;

export type ChannelListener = Readonly<{
  /** The channel is ready to send. Never called before `OpenChannel` returns. */
  opened: () => void;
  /** A message arrived. It is a string unless the peer violates the protocol. */
  text: (data: unknown) => void;
  /** The peer closed the channel or the connection was lost. */
  closed: () => void;
}>;

export type OpenChannel = (listener: ChannelListener) => Channel;
