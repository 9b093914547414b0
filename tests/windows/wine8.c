/* What Windows 10 has and wine 8 lacks. The tests build it as bcryptprimitives.dll, which every Rust program loads. */
#include <winsock2.h>
#include <ws2tcpip.h>

#include <ntsecapi.h>

/* Rust's standard library needs it. */
__declspec(dllexport) BOOL WINAPI ProcessPrng(PBYTE bytes, SIZE_T count) { return RtlGenRandom(bytes, (ULONG)count); }

/* IP_RECVECN and IPV6_RECVECN. QUIC asks for congestion marks, and works without them. */
enum { RECVECN = 50 };

static int WINAPI set_option(SOCKET socket, int level, int name, const char *value, int size) {
    BOOL is_ecn = name == RECVECN && (level == IPPROTO_IP || level == IPPROTO_IPV6);
    return is_ecn ? 0 : setsockopt(socket, level, name, value, size);
}

/* Windows answers IPV6_V6ONLY for an IPv4 socket too. */
static int WINAPI get_option(SOCKET socket, int level, int name, char *value, int *size) {
    int result = getsockopt(socket, level, name, value, size);
    if (result == 0 || level != IPPROTO_IPV6 || name != IPV6_V6ONLY) return result;
    ZeroMemory(value, *size);
    return 0;
}

static int WINAPI refuse_to_listen(SOCKET socket, int backlog) {
    WSASetLastError(WSAEACCES);
    return SOCKET_ERROR;
}

static void redirect_import(const char *name, void *replacement) {
    ULONG_PTR real = (ULONG_PTR)GetProcAddress(GetModuleHandleA("ws2_32.dll"), name);
    BYTE *program = (BYTE *)GetModuleHandleA(NULL);
    IMAGE_NT_HEADERS *headers = (IMAGE_NT_HEADERS *)(program + ((IMAGE_DOS_HEADER *)program)->e_lfanew);
    DWORD imports = headers->OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_IMPORT].VirtualAddress;
    for (IMAGE_IMPORT_DESCRIPTOR *library = (void *)(program + imports); library->Name; library++) {
        for (ULONG_PTR *entry = (void *)(program + library->FirstThunk); *entry; entry++) {
            DWORD before;
            if (*entry == real && VirtualProtect(entry, sizeof *entry, PAGE_READWRITE, &before)) {
                *entry = (ULONG_PTR)replacement;
                VirtualProtect(entry, sizeof *entry, before, &before);
            }
        }
    }
}

/* As wine has them, sockets allow TCP alone. With WINE_QUIC set, they allow QUIC alone. */
BOOL WINAPI DllMain(HINSTANCE self, DWORD reason, LPVOID reserved) {
    if (reason == DLL_PROCESS_ATTACH && GetEnvironmentVariableA("WINE_QUIC", NULL, 0)) {
        redirect_import("setsockopt", set_option);
        redirect_import("getsockopt", get_option);
        redirect_import("listen", refuse_to_listen);
    }
    return TRUE;
}
