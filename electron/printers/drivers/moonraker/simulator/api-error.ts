/** An error that Moonraker answers with. `code` is an HTTP status or a JSON-RPC code. */
export class ApiError extends Error {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}
