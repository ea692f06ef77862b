"""Opens pages in Chromium at several widths, and prints what a script finds in them.

    browser.py SCRIPT SCHEMES PAGE CALL [PAGE CALL]...

SCHEMES is `light`, `dark` or `light,dark`. SCRIPT is loaded into each page, and CALL is an expression that returns a
list of mistakes. The program prints these, or "no mistakes".

It controls Chromium through the DevTools protocol, over two pipes.
"""
import json
import os
import pathlib
import subprocess
import sys

WINDOWS = [(390, 844), (700, 900), (1366, 768)]  # a phone, half of a screen and a laptop


class Browser:
    def __enter__(self):
        commands, self.commands = os.pipe()
        self.answers, answers = os.pipe()
        options = ['--disable-gpu', '--disable-background-networking', '--disable-component-update',
                   '--disable-sync', '--no-first-run', '--remote-debugging-pipe',
                   f'--user-data-dir={os.getcwd()}/profile']
        if os.getuid() == 0:
            options.append('--no-sandbox')
        start = 'exec chromium-headless-shell "$@" 3<&0 4>&1 </dev/null >/dev/null'  # its pipes are the files 3 and 4
        self.process = subprocess.Popen(['sh', '-c', start, 'sh', *options],
                                        stdin=commands, stdout=answers, stderr=subprocess.DEVNULL)
        os.close(commands)
        os.close(answers)
        self.unread, self.events, self.session = b'', [], {}
        target = self.call('Target.createTarget', url='about:blank')
        self.session = self.call('Target.attachToTarget', flatten=True, **target)
        self.call('Page.enable')
        self.call('Runtime.enable')
        self.call('Log.enable')
        return self

    def __exit__(self, *error):
        os.close(self.commands)  # Chromium ends with its pipe
        self.process.wait()

    def read(self):
        while b'\0' not in self.unread:
            more = os.read(self.answers, 1 << 20)
            assert more, 'Chromium has ended'
            self.unread += more
        message, self.unread = self.unread.split(b'\0', 1)
        return json.loads(message)

    def call(self, method, **params):
        command = json.dumps({'id': 1, 'method': method, 'params': params, **self.session})
        os.write(self.commands, command.encode() + b'\0')
        while 'id' not in (message := self.read()):
            self.events.append(message)
        assert 'result' in message, message
        return message['result']

    def show(self, width, height, scheme):
        self.call('Emulation.setDeviceMetricsOverride', width=width, height=height, deviceScaleFactor=1, mobile=False)
        self.call('Emulation.setEmulatedMedia', features=[{'name': 'prefers-color-scheme', 'value': scheme}])

    def open(self, page):
        self.events = []
        self.call('Page.navigate', url=pathlib.Path(page).resolve().as_uri())
        while not any(event['method'] == 'Page.loadEventFired' for event in self.events):
            self.events.append(self.read())

    def evaluate(self, expression):
        answer = self.call('Runtime.evaluate', expression=expression, returnByValue=True, awaitPromise=True)
        assert 'exceptionDetails' not in answer, answer
        complaints = [it for it in self.events if it['method'] in ('Runtime.exceptionThrown', 'Log.entryAdded')]
        assert not complaints, complaints
        return answer['result'].get('value')


def main(script, schemes, *arguments):
    mistakes = []
    with Browser() as browser:
        for page, call in zip(arguments[::2], arguments[1::2]):
            for width, height in WINDOWS:
                for scheme in schemes.split(','):
                    browser.show(width, height, scheme)
                    browser.open(page)
                    browser.evaluate(pathlib.Path(script).read_text(encoding='utf-8') + ';0')
                    mistakes += [f'{page}, {width} px, {scheme}: {mistake}' for mistake in browser.evaluate(call)]
    print('\n'.join(mistakes) or 'no mistakes')


if __name__ == '__main__':
    main(*sys.argv[1:])
