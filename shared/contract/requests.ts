/**
 * The requests that a workstation's services answer. A row is all that authorisation, the client protocol, REST and the
 * UI's client know of a request. See "Add a request" in docs/development/extending.md.
 *
 * Refusals are results. A request that needs a majority may also reject with `unavailable` or `unknownOutcome`.
 */
import { z } from 'zod';
import { refuse } from '../domain/handler.ts';
import type { CommandResult } from '../domain/results.ts';
import { Id } from '../domain/text.ts';
import { CameraSize, type CameraView } from './camera.ts';
import { ChannelAction, type ChannelResult } from './channels.ts';
import { CONTROLS } from './controls.ts';
import { detectorRequest } from './detector.ts';
import { WatchRequest } from './folder.ts';
import { LAN_PATHS, LanChange, LanListener, type LanResult, LanStatus } from './lan.ts';
import { membershipMessage } from './membership-messages.ts';
import { MembershipAction, membershipRefusal, type MembershipResult } from './membership.ts';
import { PlugAction, PlugInput, type PlugResult, PlugTest } from './plugs.ts';
import { PhotoOf, type Picture, type SavedPrintFile } from './print-files.ts';
import {
  ConnectionInput,
  ConnectionTest,
  CONTROL_ACTIONS,
  controlFields,
  ControlRequest,
  type ControlResult,
  type ObjectsResult,
  PrintObjects,
  TemperatureSample,
  type SavedLogins,
} from './printer-control.ts';
import { DiscoveredPrinter } from './printer-discovery.ts';
import { RecordingAction, type RecordingResult } from './recordings.ts';
import { storesRequest } from './stores.ts';
import { returns, serviceRequest, type ServiceRow } from './request-row.ts';

const PRINTER_PATH = '/api/v2/printers/:id';
const OfPrinter = z.object({ printer: Id });
const OfPrint = z.object({ print: Id });

/** The ways out of a lost majority. `confirmAdmin` would need one. */
const WITHOUT_MAJORITY = new Set(['find', 'previewRecovery', 'recover', 'rejoin', 'staySeparate']);

const LISTENER_NAMES = { tablets: 'LAN access', integrations: 'plain HTTP for slicers and Spoolman clients' };

/** The requests that a client can send by name, over a WebSocket or IPC. */
export const SERVICE_REQUESTS = {
  /** Changes the shop's membership, or joins or creates a shop. */
  manage: serviceRequest({
    params: z.object({ action: MembershipAction }),
    result: returns<MembershipResult>(),
    permission: 'workstations.manage',
    // Even an admin must be at a workstation to admit another, because a member receives the shop's keys.
    overLan: membershipRefusal('notFromDevices', membershipMessage('workstationOnly')),
    confirmAdmin: ({ action }) => !WITHOUT_MAJORITY.has(action.action),
    takesOperator: true,
  }),
  /** Reads this workstation's LAN access, after applying `change`. The default listener is `tablets`. Needs no majority. */
  lan: serviceRequest({
    params: z.object({ change: LanChange.optional(), listener: LanListener.optional() }),
    result: returns<LanResult>(),
    permission: 'access.manage',
    confirmAdmin: ({ change }) => change !== undefined,
    routes(add) {
      for (const listener of LanListener.options) {
        add({
          method: 'GET',
          path: LAN_PATHS[listener],
          summary: `Show this workstation's ${LISTENER_NAMES[listener]}.`,
          toParams: () => ({ listener }),
          response: LanStatus,
          toBody: ({ status }) => status,
        });
        add({
          method: 'PUT',
          path: LAN_PATHS[listener],
          summary: `Turn ${LISTENER_NAMES[listener]} on or off for this workstation.`,
          description:
            'Works while the shop is read-only. Turning it off or changing the port drops its connections, including the one that asked.',
          body: LanChange,
          toParams: (_, change) => ({ change, listener }),
          response: LanStatus,
          toBody: ({ status }) => status,
          problems: [409],
        });
      }
    },
  }),
  /**
   * Lists, saves, removes or tests notification channels. Listing and testing use the local state. It is not a command,
   * because it may carry a secret.
   */
  channels: serviceRequest({
    params: ChannelAction,
    result: returns<ChannelResult>(),
    permission: 'settings.manage',
    confirmAdmin: ({ action }) => action !== 'list',
  }),
  /** Connects, tests, polls or removes online stores. It is not a command, because it may carry their keys. */
  stores: storesRequest,
  detector: detectorRequest,
  /** Saves a printer's connection, or removes it. It is not a command, because it carries a secret. Retrying is safe. */
  setConnection: serviceRequest({
    params: OfPrinter.extend({ connection: ConnectionInput.nullable() }),
    result: returns<CommandResult>(),
    permission: 'printers.manage',
    takesOperator: true,
    routes(add) {
      const route = {
        path: `${PRINTER_PATH}/connection`,
        response: 'printer',
        problems: [404, 409, 422, 504],
      } as const;
      add({
        ...route,
        method: 'PUT',
        summary: 'Connect a printer, or change its connection.',
        description: 'The printer need not be online. Its plate counts as occupied until someone clears it.',
        body: ConnectionInput,
        toParams: (printer, connection) => ({ printer, connection }),
      });
      add({
        ...route,
        method: 'DELETE',
        summary: 'Disconnect a printer and delete its key.',
        toParams: (printer) => ({ printer, connection: null }),
      });
    },
  }),
  /** Starts or extends a search of this workstation's networks, and returns the printers found so far. */
  discover: serviceRequest({
    params: z.object({}),
    result: returns<Readonly<{ printers: readonly DiscoveredPrinter[] }>>(),
    permission: 'printers.manage',
    routes: (add) =>
      add({
        method: 'GET',
        path: '/api/v2/discovered-printers',
        summary: "Search this workstation's networks for printers, by mDNS and SSDP.",
        description: 'The search continues for 20 seconds. Ask again for printers that answer late.',
        toParams: () => ({}),
        response: z.object({ items: z.array(DiscoveredPrinter) }),
        toBody: ({ printers }) => ({ items: printers }),
      }),
  }),
  /** Tries a connection without saving it. Without a secret, it uses the key of `printer` if the address is unchanged. */
  testConnection: serviceRequest({
    params: z.object({ printer: Id.optional(), connection: ConnectionInput }),
    result: returns<ConnectionTest>(),
    permission: 'printers.manage',
    routes: (add) =>
      add({
        method: 'POST',
        path: '/api/v2/connection-tests',
        summary: 'Try a printer connection from this workstation without saving it.',
        description: 'A failed test is a 200 with `ok: false`.',
        isTest: true,
        body: ConnectionInput.safeExtend({
          printer: Id.optional().meta({
            description:
              "Without `secret`, uses this printer's stored key if the kind and address are the same.",
          }),
        }),
        toParams: (_, { printer, ...connection }) => ({ printer, connection }),
        response: ConnectionTest,
      }),
  }),
  /** Says which of a printer's logins the shop has. A backup without a passphrase brings back only their names. */
  savedLogins: serviceRequest({
    params: OfPrinter,
    result: returns<SavedLogins>(),
    permission: 'printers.manage',
  }),
  /** Returns a printer's recent temperatures, oldest first. */
  temperatures: serviceRequest({
    params: OfPrinter,
    result: returns<Readonly<{ samples: readonly TemperatureSample[] }>>(),
    permission: 'shop.view',
    isLarge: true,
    routes: (add) =>
      add({
        method: 'GET',
        path: `${PRINTER_PATH}/temperatures`,
        summary: "List a printer's temperatures over the last 20 minutes, oldest first.",
        requires: 'printer',
        isLocalRead: true,
        toParams: (printer) => ({ printer }),
        response: z.object({ items: z.array(TemperatureSample) }),
        toBody: ({ samples }) => ({ items: samples }),
        problems: [404],
      }),
  }),
  /** Starts, stops or looks up a recording of a printer's traffic, on whichever workstation is connected to it. */
  record: serviceRequest({
    params: RecordingAction.and(OfPrinter),
    result: returns<RecordingResult>(),
    permission: 'settings.manage',
  }),
  /** Returns the objects of a printer's current print. After a `timeout`, its file is still being read, so ask again. */
  objects: serviceRequest({
    params: OfPrinter,
    result: returns<ObjectsResult>(),
    permission: 'prints.control',
    routes: (add) =>
      add({
        method: 'GET',
        path: `${PRINTER_PATH}/objects`,
        summary: 'List the objects of the current print, for `skip-objects`.',
        description: "After a 504, the print's file is still being read. Ask again.",
        requires: 'printer',
        toParams: (printer) => ({ printer }),
        response: PrintObjects,
        problems: [404, 409, 502, 504],
      }),
  }),
  /** Sends a control, such as pause, through the workstation that holds the connection. `cancel` also stops an upload. */
  control: serviceRequest({
    params: ControlRequest.and(OfPrinter),
    result: returns<ControlResult>(),
    permission: 'prints.control',
    takesOperator: true,
    routes(add) {
      for (const action of CONTROL_ACTIONS)
        add({
          method: 'POST',
          path: `${PRINTER_PATH}/${action}`,
          summary: CONTROLS[action].summary,
          description:
            'Only `pause`, `cancel`, `cool-down`, `stop-drying` and `emergency-stop` work while the shop is read-only. The status lists the available `controls`, and shows the effect. After a 502 or 504, the printer may still have received the command.',
          requires: 'printer',
          body: z.strictObject(controlFields(action)),
          allowsEmptyBody: true,
          toParams: (printer, body) => ({ ...ControlRequest.parse({ ...body, action }), printer }),
          response: 'empty',
          problems: [404, 409, 422, 502, 504],
        });
    },
  }),
  /** Tests, saves or removes a printer's plug. It is not a command, because it may carry a password. Retrying is safe. */
  plug: serviceRequest({
    params: PlugAction.and(OfPrinter),
    result: returns<PlugResult>(),
    permission: 'printers.manage',
    takesOperator: true,
    routes(add) {
      const path = `${PRINTER_PATH}/plug`;
      const write = {
        path,
        requires: 'printer',
        response: 'printer',
        problems: [404, 409, 422, 502, 504],
      } as const;
      add({
        ...write,
        method: 'PUT',
        summary: "Set up a connected printer's smart plug, or change its settings.",
        description:
          'A new plug must be reachable, because its identity is pinned. Never use one that also feeds a workstation.',
        body: PlugInput,
        toParams: (printer, plug) => ({ printer, action: 'save', plug }),
      });
      add({
        ...write,
        method: 'DELETE',
        summary: "Remove a printer's smart plug and its login. Nothing is switched.",
        toParams: (printer) => ({ printer, action: 'remove' }),
      });
      add({
        method: 'POST',
        path: `${path}/test`,
        summary: "List a plug's relays from this workstation, without saving or switching anything.",
        description: 'A failed test is a 200 with `ok: false`.',
        requires: 'printer',
        isTest: true,
        body: PlugInput,
        toParams: (printer, plug) => ({ printer, action: 'test', plug }),
        response: PlugTest,
        problems: [404],
      });
    },
  }),
  /** Copies an outside print's file from its printer into the library, and sets its `fileId`. Retrying is safe. */
  savePrintFile: serviceRequest({
    params: OfPrint,
    result: returns<SavedPrintFile>(),
    permission: 'files.manage',
    takesOperator: true,
    routes: (add) =>
      add({
        method: 'POST',
        path: '/api/v2/prints/:id/save',
        summary: "Copy an outside print's file from its printer into the library.",
        description: "Sets the print's `fileId`, so that it can be printed again. Repeating it is safe.",
        requires: 'print',
        toParams: (print) => ({ print }),
        response: z.object({ fileId: z.string() }),
        problems: [404, 409, 413, 422, 502, 504, 507],
      }),
  }),
};

/** The requests that only the workstation's own routes and handlers make, for a client. They are authorised all the same. */
const INTERNAL_REQUESTS = {
  /** Encrypts a secret and commits it. There is deliberately no request that reads one. Refuses with `shopKeyMissing`. */
  setSecret: serviceRequest({
    params: z.object({ name: z.string(), value: z.string() }),
    result: returns<CommandResult>(),
    permission: 'secrets.manage',
    confirmAdmin: () => true,
  }),
  /**
   * Watches a folder on this workstation in place of any other. Reads every file in it first, which can take minutes.
   * Refuses with `badFolder`. Retrying is safe.
   */
  setFolder: serviceRequest({
    params: WatchRequest,
    result: returns<CommandResult>(),
    permission: 'settings.manage',
    overLan: refuse({ code: 'badFolder', params: { problem: 'remote' } }),
    confirmAdmin: () => true,
  }),
  /** Waits up to `waitMs` for a fresh camera image, unless the camera has a problem, and returns the latest. */
  cameraView: serviceRequest({
    params: OfPrinter.extend({ size: CameraSize, waitMs: z.int() }),
    result: returns<CameraView>(),
    permission: 'shop.view',
  }),
  /** Returns a printer's newest recording as JSON lines, or null unless it has finished. */
  readRecording: serviceRequest({
    params: OfPrinter,
    result: returns<string | null>(),
    permission: 'settings.manage',
  }),
  /** Returns a print's picture, from the library or else from its printer. Null if there is none at the moment. */
  printThumbnail: serviceRequest({
    params: OfPrint,
    result: returns<Picture | null>(),
    permission: 'shop.view',
  }),
  /** Returns the camera's photo of a print's end or alarm. Null if there is none on a workstation that can be reached. */
  printPhoto: serviceRequest({
    params: OfPrint.extend({ of: PhotoOf.optional() }),
    result: returns<Picture | null>(),
    permission: 'shop.view',
  }),
};

type Rows = typeof SERVICE_REQUESTS & typeof INTERNAL_REQUESTS;
export type ServiceRequest = keyof Rows;
/** Parameters that have been validated. */
export type ServiceParams<N extends ServiceRequest> = z.output<Rows[N]['params']>;
export type ServiceResult<N extends ServiceRequest> = Required<Rows[N]['result']>['type'];

/** Its type lets generic code pass a request's parameters to that request's row. */
export const SERVICE_ROWS: {
  readonly [N in ServiceRequest]: ServiceRow<Rows[N]['params'], ServiceResult<N>>;
} = {
  ...SERVICE_REQUESTS,
  ...INTERNAL_REQUESTS,
};
