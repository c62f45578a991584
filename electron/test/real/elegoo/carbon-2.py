"""Prints a file on a Centauri Carbon 2 with pycentauri. Usage: carbon-2.py URL ACCESS_CODE FILE. Prints JSON."""
import asyncio
import json
import sys
from urllib.parse import parse_qs, urlparse

from pycentauri import camera, cc2, upload


async def main(url, code, path):
    address = urlparse(url)
    ports = {name: int(values[0]) for name, values in parse_qs(address.query).items()}
    # The library knows only the real printer's ports.
    cc2.MQTT_PORT, upload.UPLOAD_PORT, camera.CAMERA_PORT_CC2 = address.port, ports["http"], ports["camera"]
    serial = await cc2._fetch_serial(f"{address.hostname}:{ports['http']}", code, 60)
    printer = await cc2.CC2Printer.connect(
        address.hostname, access_code=code, serial_number=serial, enable_control=True, connect_timeout=60
    )
    attributes, canvas = await printer.attributes(), await printer.canvas_status()
    picture = await printer.snapshot(timeout=60)
    name = await printer.upload_file(path)
    files = await printer.list_files()

    states = []
    for command in (lambda: printer.start_print(name), printer.pause, printer.resume, printer.stop):
        await command()
        status = await printer.status()
        states.append([status.print_status, status.active_filename])
    await printer.set_light(False)
    await printer.set_temperatures(bed=60)
    history = await printer.print_history()
    await printer.delete_files([name])
    await printer.close()

    trays = [[tray.filament_type, tray.filament_color, tray.status] for tray in canvas.canvas_list[0].tray_list]
    print(json.dumps(dict(
        serial=serial, model=attributes.machine_name, trays=trays, picture=picture.hex(),
        files=files["file_list"], states=states, history=history["history_task_list"],
    )))


asyncio.run(main(*sys.argv[1:]))
