"""Prints a file on a Centauri Carbon with pycentauri. Usage: sdcp-client.py URL SEARCH_PORT FILE. Prints JSON."""
import asyncio
import json
import sys
from urllib.parse import parse_qs, urlparse

from pycentauri import Printer, camera, client, discover, upload


async def main(address, search_port, path):
    url = urlparse(address)
    ports = {name: int(values[0]) for name, values in parse_qs(url.query).items()}
    # It has no parameters for these.
    client.WS_PORT, upload.UPLOAD_PORT = url.port, ports["http"]
    found = []
    while not found:
        found = await discover(broadcast_address=url.hostname, port=int(search_port), timeout=0.2)
    states = []

    async def note(printer, code):
        async for status in printer.watch():
            if status.print_info.status == code:
                return states.append([code, status.print_info.filename])

    def connect(**options):
        return Printer.connect(url.hostname, enable_control=True, push_period_ms=100, **options)

    async with await connect() as printer:
        model = (await printer.attributes()).machine_name
        name = await printer.upload_file(path)
        await printer.start_print(name)
        await note(printer, 13)
        await printer.pause()
        await note(printer, 6)
    async with await connect(mainboard_id=found[0].mainboard_id) as printer:
        await printer.resume()
        await note(printer, 13)
        await printer.stop()
        await note(printer, 8)
        history = (await printer.print_history())["history_task_list"]
        files = (await printer.list_files())["file_list"]
        await printer.delete_files([name])
    picture = await camera.snapshot(url.hostname, port=ports["camera"])
    result = dict(id=found[0].mainboard_id, model=model, states=states, history=history, files=files)
    print(json.dumps(dict(result, pictureBytes=len(picture))))


asyncio.run(asyncio.wait_for(main(*sys.argv[1:]), 60))
