/** The changes whose result stays in view on each screen. What ends or removes a record is never among them. */
const SHOWN: Readonly<Partial<Record<string, RegExp>>> = {
  today: /^part\.slice$/,
  jobs: /^job\.(create|edit|hold|move|approve|start)$/,
  printers: /^(printer\.|task\.|spool\.(move|link)|job\.start)(?!retire)/,
  filament: /^(spool|filament)\.(create|edit|move|restore)$/,
  orders: /^(order\.(create|edit|requeue)|part\.slice)$/,
  products: /^product\.(create|edit|restore)$/,
  files: /^(file|part)\.(edit|count|slice|approve)$/,
};

/** Whether a message about the action would only repeat the screen. */
export const screenShows = (screen: string, action: string): boolean => SHOWN[screen]?.test(action) ?? false;
