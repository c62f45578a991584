/**
 * The words that may stay in a recording's texts: those of printers' messages and settings, materials and colours.
 * Add a word if a recording lacks it, unless it could name a person or a place.
 */
const WORDS = new Set(
  `
abnormal abort about above abs absolute accel accelerometer accept access accuracy ace ack across acrylic action
activate active ad adapted adaptive adc add addr address adjust
adjustment advance adventurer adxl aero afc after again against agent ahead
air airflow alarm alert alias aligned alignment alive all allocation allow almost along already also
alternative although always amber ambient among amount ams an analysis and angle anker anomaly another any
anycubic anymore anything api app application applied apply arc archive are area argument arm armored around
as asa assert assertion assign assist associated association async at attach attached attempt attention
attribute auth authenticate authentication auto automap automatic automatically aux auxiliary available average await
awaiting away axes axis back backup backward bad bambu bar base baseline basic baud baudrate bay be bearer beat
because become bed been beep before begin behind beige being below belt best between big bin binary bind
bits black blade blank blob block blockage bltouch blue board body boolean boot both bottom bound bowden box
boxturtle branch brand brass break brim bring broke broken bronze brown buddy buffer build built bundled bus busy
but button buzzer bvoh by bypass byte cable cache calib calibrate calibration calibrator call callback cam came
camera can can't canbus cancel cancelled cancelling cannot canvas
capabilities capacity capture carbon card carriage cartesian
case caught cause ceiling cell centauri center centre cf cfg cfs chain chamber change channel charset check
checksum chip choice choose chunk circuit circular clamp class classic clean cleanup clear click client
clockwise clog clogged clone close closed cm cmd code coil cold collected collecting collision color colour
column columns com combined come command communicate communication compact comparison compatible
compensation complete component compressed concluding condition config configuration configure conflict
connect connection connector connectors consider constant consult contact contain container content continue
continuous control controller cookie cool cooldown cooling coord copy core corexy correct correction
corresponding corrupt corruption could couldn't count cover cpe cpu crash crc creality create credential
credentials critical cropped cross curren current curve custom cut cuts cutter cwd cyan cycle damage damp dark data
database date day db dbm deactivate deadline debris debug decision decoding decompression default define
definition degree degrees dele delete delta design destination detach detail detect determine dev developer
deviation device diagnose diameter dict dictionary did didn't different digest digital dir direction
directive directly directory dirty disable disconnect discovery disk display dist distance div do dock docs doctype
documentation doesn't don't done door down download drift drive driver drop dropoff dry dryer dual due dump
duplicate duration during dust dwarf dwin dynamic each early echo eddy edge effector either eject ejected elapsed
electronics elegoo element elements else emergency emptied empty enable encoder encoding encountered encryption end
ender endless endpoint endstop energy engine enough ensure enter entering entire entity entry enum
environment epsv equal erase err error escape esp espooler estimate estimator esun etc even event ever every
exactly example exceed exception excessive exclude executable execute execution exhaust exist exit expected
expire expired export extended extension external extra extract extrapolate extrude extruder extrusion
factor factory fade fail failure fall false fan far fast fatal fault faulty feat feature feed feedback feel
fell felt few fg fiber field fil filament file filename fill filter final find finda fingerprint finish
finishing fire firmware first fit fitted fitting fix flag flash flashforge flat flex float flow fluidd flush
folder follow for forbidden force foreign form format formatted forming forward found frame free freeze freq
frequency from front frozen fsensor ftp full fully further fw gain gantry gap gate gateway gather gcode
gcodes gear gears generally generic get gf git given glass go gold gone good goodbye got gpio grab gradient
gram gray great greater green grey grind group guide had half halt handler happy hardened hardware hare has
hash hasn't hatchbox have having he head header heart heat heatbed heatbreak heater heatup heavy height help
helper hepa here hf hidden high higher hint hips history hit hms hold home homed homing hook hop host
hostname hot hotbed hotend hour hours how however ht html http https hub huge humidity hw hyper hz i3mk25s i3mk3s icon id idle
idler if ignored ignoring illegal image immediate implement import impossible improper improve in inactivity
include incompatible incomplete inconsistent incorrect increasing index indicative indx ineffective inf
infer infill info information init initial initialization initialize initiate inner input insert inserted
inside inspect install instance instantiated instead instruction instructions insufficient intake integer
intensity interface internal internet interpolation interrupted intervention into invalid invalidate invert
io ip ir is isn isn't issue it item iteration its jam jammed job jpeg json jsonrpc just kalico kd keep key
kg ki kill killed kind kinematics kit klicky klipper klippy known kobra kp lab lag lan lane language lapse large
larger largest laser last late later layer ldap le lead leak least leave led left legacy length less let
level leveling levelling lid lift light likely limit line linear link lis list lite literal live load
loadcell loaded local localhost locate location lock log logged logging login long longer look loop loose
loss lost lot low lower lubricate machine machinecode macro made magenta main mainboard mainsail maintenance major
make maker making malformed malfunction manual many map mapped mapping mark marked marlin mask match
material matte max maximum maxtemp may mc mcu md mdtm mean means measure measurement media median medium melt
member memory menu mesh message meta metadata method metrics middle might mime min mini minimum minor
mintemp minute minutes misaligned mismatch missing mjpeg mjpegstreamer mjpg mk mlst mm mmu mnt mode model
modelled modify modular module moisture moment monitor moonraker more most motion motor mount move movement
mpc mpu mqtt ms much multi multiple multiplier must mux name namespace nan natural near need needed negative
neither neopixel neptune network never new next nextruder nginx nice night no noise non none nor normal not
note nothing notice notification notifications notifier notify now nozzle null number nylon object obstacle
obstruct obtain occur occurred octet octoprint of off offline offset often ok okay old on once one online
only onto ooze open operating operation operational opt optimal option options opts or orange orca order
origin original ota other otherwise our ours out outage outdated output outside over overcurrent overflows
overheat overlaps overload override overrun overture overwrite owl own pa package packet page paht pair panel
panic para parameter params park parse parseable part partial pass passive password past pasv patch path pause
pausing pbsz pc pct pctg peak peek peer pei pekk pending per percent perform performance perhaps permission permitted
persistent persists pet petg phase pi pick picked pickup pid
piece pin ping pink pla place placement plain plane plat
plate platform play please plug plugin plugins plus png point polarity poll polling polymaker pong poor pop port
pos position positive possible post potential power pp ppa pps pre preheat prep prepare prepped present press
pressure prevent preview previous primary prime print printer prior priority pro probably probe problem proc
proceed process processor product profile progress project prompt proper properly prot protect protection
protocol prototype provided provider proxy prusa prusalink prusament publish pull pulley pullup pulse puppy
purge purple push put pva pvb pwd pwm python qidi qos quad quality queries query queue quick quit quite rack
radius rail ram ran range rapid rate rather ratio raw rc re reach reached read readable ready real really realm rear
reason reboot receive recommended reconnect record recover recovery rectangular recursive recv red redirect
ref refer reference refill refresh refused region register registration reinsert reinstall reject relative
relay release reliability reload remain remaining remote remove removed rename render repeat repetier
replace report reported reports reprap reprint req request required requirement requirements requires
rescheduled resend reserved reset resetting resin resolution resolved resonances resource respond responding
response responsiveness rest restart restoration restore result resume retr retract retraction retries
retrieve retry return reverse revision rfid rgb right rise rising rod role roll rollback rollover root
rotating rotation round row rpc rpm rtsp rtsps rub run runaway running runout runtime rw safe safety said
same sample satin saturated save saw say scale scales scan scanner schedule scheduled scrape screen screw
screws script sd sdcard sdcp seal second secondary seconds section security see seem seen segment select selector
self selftest send sense sensitivity sensor sent sequence serial server service servo session set setting
setup several severe shake shall shape shaper shared sheet shift short shortage should show shown shut
shutdown side signal signalled signature silent silk silver simulated simulation since single size skew skip
skipped slack sleep slice slicer slightly slip slope slot slow small smart smoke smooth snapmaker snapshot
so soak socket soft software some something sometimes soon source sovol space spaghetti span spare speaker specified
specify speed spelling spi spin spinning splice spool spooler spoolman sql src stable stack stage stainless
stale stall stamp standard standby start starting startup state station statistic stats status stay steel step
stepcompress stepper stick sticky still stock stop stopped stor storage store stored str strategy stream
streaming string strip strong stru stuck sub subfolder submitted subscribe subscription succeed success
successfully such sudden sudo sufficient suitable sunlu support sure suspend sw swap switch sync syntax syst
system table tag take taken tangle tank tap tare tar target task tcp td tech telemetry tell temp temperature
template tension terminal terminate test text textured than that the their them then there thermal
thermistor these they thing this those three throttle through thumb thumbnail thus tick tight tighten tile
tilt time timelapse timeout timer timeslot tip title tlp tls tmc tmp to today together token tolerance too took
tool toolchange toolchanger toolhead top topic torque total touch touchscreen toward tower tpe tplink tpu trace
traceback track transfer transferring transform transition transmit transparent travel tray trident tried
trigger true try ttg tty tube tuning turn turtle twice twist two txt type uart udisk uid unable unauthorized
unavailable unblocking uncancel undefined under underlying underrun undervoltage undock unexpected unhandled
unhealthy unhomed unique unit unknown unless unload unlock unplug unplugged unprocessable unreachable
unregister unretract unsafe unselect unset unstable unsupported until untrusted unusual up update updater
upgrade upload upon upper url us usable usage usb use used useful user usr usual utf utility uuid uv valid
validate validation value variable variant vector velocity ver verification verify version very via
vibration video view virtual visit voltage volume voron vs wait wake want warm warn warning was wasn't watch
watchdog way we weak wear web webcam webhooks webrtc websocket weight well went were wet what wheel when where
whether which while white whitespace who whole whose why wide width will window wipe wiper wire wiring wish
with within without wizard wled won't wood work worn would wrap write written wrong www xb xl xy xyz yellow yes
yet you your yourself zero zhop zone
`.split(/\s/),
);
/** The words of makers and models. The list above will not do for them, since "Green Design" is somebody's firm. */
const MODEL_WORDS = new Set(
  `
ad adventurer ams anker anycubic artillery bambu bl carbon centauri cfs combo core cr creality elegoo ender esun flashforge
flsun generic hatchbox hi ht ke klipper kobra lab lite max mega mini mk mmu neo neptune one original overture plus polymaker
printer pro prusa prusament qidi ratrig reprap research se snapmaker sovol sparkx sunlu sv trident ultra virtual voron xl
`.split(/\s/),
);
const ENDINGS = [/s$/, /es$/, /d$/, /ed$/, /ing$/, /ly$/, /(?<=(.))\1(ed|ing)$/];
/** A number with an axis or a unit, an error code such as 0300-400C, or a time. */
const FIGURE = /^([a-z]?\d{1,5}\.\d+[a-z]{0,2}|0[\da-f]{3}([-_][\da-f]{4}){1,3}|20\d\d-\d\d-\d\d(T\d\d)?)$/i;
const MAX_DIGITS = 5;
const MAX_FRAGMENTS = 4;

const isWord = (word: string) =>
  WORDS.has(word) ||
  WORDS.has(word.replace(/ing$/, 'e')) ||
  ENDINGS.some((ending) => word.length > 4 && WORDS.has(word.replace(ending, '')));

/** Splits at punctuation, capitals and digits: `maxTemp_2` has `max`, `temp` and `2`. */
export const partsOf = (text: string): string[] =>
  (text.match(/\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|\d+|[^\0-\x7f]/gu) ?? []).map((part) => part.toLowerCase());

/** Single letters and a few digits may be among the words. */
function isMadeOf(text: string, isKnown: (word: string) => boolean): boolean {
  const parts = partsOf(text);
  return (
    parts.every((part) => /^([a-z]|\d+)$/.test(part) || isKnown(part)) &&
    parts.filter((part) => part.length < 3 || /\d/.test(part)).length <= MAX_FRAGMENTS &&
    text.replace(/\D/g, '').length <= MAX_DIGITS
  );
}

/** Whether a text is made only of known words and a few digits, and so can be neither a secret nor a name. */
export const isGeneric = (text: string): boolean =>
  WORDS.has(text.toLowerCase()) || FIGURE.test(text) || isMadeOf(text, isWord);

/** Whether a text is a known maker or model, or a part of one such as `MK3S` or a nozzle's `0.4mm`. */
export const isModelName = (text: string): boolean =>
  MODEL_WORDS.has(text.toLowerCase()) || FIGURE.test(text) || isMadeOf(text, (part) => MODEL_WORDS.has(part));
