/** The services that use the log: files, secrets, printers and notifications. */
import type { Health } from '#shared/contract/health.ts';
import type { ServiceList } from '../service-list.ts';
import { addressesOf } from '../../printers/connection/host-addresses.ts';
import { PrinterDiscovery } from '../../printers/discovery/printer-discovery.ts';
import { freeBytes } from '../../cluster/storage/reserve.ts';
import { PhotoStore } from '../../printers/photos/photo-store.ts';
import { filesDir, photosDir, renderingDir, slicingDir } from '../data-dir/access.ts';
import { DetectorSetup } from '../../printers/detection/detector-setup.ts';
import { DRIVERS } from '../../printers/drivers/drivers.ts';
import type { Outbox } from '../../printers/outbox/outbox.ts';
import { PrinterService } from '../../printers/service.ts';
import { FolderWatcher } from '../../files/folder/watcher.ts';
import { BlobStore } from '../../files/library/blob-store.ts';
import { FileLibrary } from '../../files/library/library.ts';
import { Replicator, type ReplicatorPorts } from '../../files/library/replicator.ts';
import { ClaimService } from '../../files/slicing/claims.ts';
import { SLICING } from '../../files/slicing/trade.ts';
import { RENDERING } from '../../files/templates/trade.ts';
import { SecretStore } from '../../cluster/secrets/secret-store.ts';
import { NotificationService } from '../../notifications/service.ts';
import { StoreService } from '../../stores/service.ts';
import type { Core } from './core.ts';
import type { WorkstationOptions } from './options.ts';
import type { Forecasts } from '../../api/forecasts-interface.ts';
import { Mixer } from '../../printers/dispatch/mixer.ts';

export function addFeatures(
  services: ServiceList,
  options: WorkstationOptions,
  { transport, replica, submit, barrier, clock, recovery, membership }: Core,
  outbox: Outbox,
  health: () => Health,
  agenda: Forecasts['agenda'],
) {
  const { node: self, log } = options;
  const loopbackOnly = options.noAuth === true;
  const common = { self, shop: () => replica.shop, submit, barrier, loopbackOnly, log };
  const isSuperseded = () => recovery.isSuperseded;
  const now = () => performance.now();
  const libraryPorts: ReplicatorPorts = {
    ...common,
    channel: transport.channel('library'),
    store: new BlobStore(filesDir(options.directory)),
    quotaBytes: options.quotas.files,
    members: () => new Set(replica.roster.members.map(({ id }) => id)),
    onStoreChanged: () => replicator.wake(),
  };
  const library = services.add(new FileLibrary(libraryPorts));
  const replicator = services.add(new Replicator(library, libraryPorts));
  const secrets = services.add(
    new SecretStore({
      ...common,
      channel: transport.channel('secrets'),
      keys: options.shopKeys,
      secrets: () => replica.shop.secrets,
    }),
  );
  const isOffNetwork = options.discovery === null;
  const discovery = services.add(new PrinterDiscovery({ loopbackOnly: loopbackOnly || isOffNetwork }));
  const printers = services.add(
    new PrinterService({
      ...common,
      channel: transport.channel('printers'),
      addressesOf,
      library,
      photos: new PhotoStore(photosDir(options.directory), options.quotas.photos, freeBytes),
      outbox,
      findPrint: (id) => common.shop().prints.get(id) ?? common.shop().archive.prints.get(id),
      controls: options.controls,
      contacts: options.contacts,
      clock,
      isSuperseded,
      drivers: DRIVERS,
      discover: () => discovery.search(),
      readSecret: (name) => secrets.read(name),
      saveConnection: (...args) => secrets.setConnection(...args),
      savePlug: (...args) => secrets.setPlug(...args),
      leader: () => replica.core.leader,
      isHealthy: (peer) => peer === self || replica.healthyPeers.has(peer),
    }),
  );
  const notifications = services.add(
    new NotificationService({
      ...common,
      shopName: options.bootstrap.shop,
      statuses: () => printers.statuses(),
      channel: transport.channel('notifications'),
      leader: () => replica.core.leader,
      health,
      agenda,
      hasQuit: (id) => membership.hasQuit(id),
      photo: (print, of) => printers.handlers.printPhoto({ print, of }),
      picture: (...args) => printers.picture(...args),
      library,
      secrets,
      now,
    }),
  );
  services.add(
    new Mixer({
      ...common,
      isLeader: () => replica.core.leader === self && !isSuperseded(),
      wanted: async () => (await agenda())?.agenda.mixes ?? [],
      now,
      onError: (err) => log.warn({ err }, 'Could not ask for a mixed plate.'),
    }),
  );
  const folder = services.add(new FolderWatcher({ ...common, library, isSuperseded, now }));
  const claimPorts = { ...common, library, now };
  const slicing = { directory: slicingDir(options.directory), chosen: () => options.slicers?.() ?? [] };
  services.add(new ClaimService(SLICING, { ...claimPorts, ...slicing }));
  const rendering = {
    directory: renderingDir(options.directory),
    chosen: () => (options.openscad === undefined ? [] : [options.openscad]),
  };
  services.add(new ClaimService(RENDERING, { ...claimPorts, ...rendering }));
  const isLeader = () => replica.core.leader === self;
  const stores = services.add(new StoreService({ ...common, secrets, isLeader, now }));
  const detector = new DetectorSetup({
    ...common,
    readSecret: (name) => secrets.read(name),
    commitSecret: (...args) => secrets.commit(...args),
    statuses: () => printers.statuses(),
    viewCamera: (printer, waitMs) => printers.handlers.cameraView({ printer, size: 'large', waitMs }),
  });
  const handlers = {
    ...secrets.handlers,
    ...printers.handlers,
    ...notifications.handlers,
    ...folder.handlers,
    ...stores.handlers,
    ...detector.handlers,
  };
  return { library, replicator, secrets, printers, handlers };
}
