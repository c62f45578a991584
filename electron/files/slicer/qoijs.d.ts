declare module 'qoijs' {
  const qoi: {
    decode(
      buffer: ArrayBufferLike,
      byteOffset: number,
      byteLength: number,
      channels: 3 | 4,
    ): { width: number; height: number; data: Uint8Array };
  };
  export default qoi;
}
